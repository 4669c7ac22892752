package io.hcp.testbed.simulation;

import static io.hcp.testbed.simulation.FoundDefectsTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests: histories in which a tenant was deleted, replaced or damaged before an operation had ended. */
@Tag("data-safety")
class FoundInterruptionsTest {
    @Test
    void encryption_tenantRecreatedWhileReplicasWithoutTheKeyTerminate_waitsForThem() {
        assertThat(run("1,SHARED,RETAIN,ENCRYPT:4:20000,ENCRYPT:0:12000,TENANT_FROM_BACKUP:7683:0,ROTATE:5944:60000"))
                .contains("TENANT_FROM_BACKUP with status")
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void restore_ofARecreatedTenantWithVolumesButNoAddress_completes() {
        assertThat(
                        run(
                                "622515405,THREE_MEMBERS,RETAIN,KUBECTL_SNAPSHOT:0:8000,ROTATE:6939:180000,FAULT:2315:0,CHANGE_FEATURE:1976:0,RESTORE:6060:8000,CHANGE_FEATURE:3468:1000,UPGRADE:5029:1000,OLDER_COPY:9255:20000,CHANGE_DATA_STORE:6035:20000,UPGRADE:5623:60000,KUBECTL_DELETE_TENANT:5171:3000,CHANGE_DATA_STORE:9117:20000,OLDER_OBJECT:6296:0,ROTATE:5175:180000,OLDER_OBJECT:5183:20000,KUBECTL_EDIT_OBJECT:3833:3000,NODE_FAULT:9571:3000,FAULT:6654:60000,NODE_FAULT:7098:3000,KUBECTL_COPY_NEIGHBOUR:9005:300,NODE_FAULT:9241:8000,FAULT:6245:8000,KUBECTL_FLEET:6969:0,RESTORE:1840:0,KUBECTL_FLEET:6320:0,OLDER_COPY:5554:0"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    @Tag("remedy")
    void finalSnapshot_statusIsOlderThanTheClaims_asksToRegisterThem() {
        assertThat(
                        run(
                                "622516646,ONE_MEMBER,SNAPSHOT,ENCRYPT:4:20000,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,ROTATE:6929:180000,KUBECTL_RESTORE:8847:60000,OLDER_COPY:7985:0,SUSPEND:5824:1000,FAULT:1167:20000,KUBECTL_RESTORE:8560:0,SET_CLOCK:8603:20000,OLDER_COPY:3972:0,ADOPTION:2759:20000,HIBERNATE:9218:8000,REQUESTS_FROM_BACKUP:1948:300,ROTATE:4935:20000,HIBERNATE:5352:3000,DELETE:1936:60000,REQUESTS_FROM_BACKUP:5919:20000,HIBERNATE:6235:0,SUSPEND:6691:8000"))
                .contains("remedy: register the claims");
    }

    @Test
    void move_beforeAnyClientHasWritten_completes() {
        assertThat(
                        run(
                                "622516567,ONE_MEMBER,DELETE,FAULT:2593:1000,KUBECTL_INVALID_EDIT:8287:20000,APPLY:7523:0,SET_CLOCK:4608:3000,RECONCILE:6048:0,KUBECTL_SCHEDULE:1966:0,SET_CLOCK:8140:0,KUBECTL_APPLY:3961:60000,DELETE_BY_PLAN:8870:0,KUBECTL_SCHEDULE:8537:20000,KUBECTL_INVALID_EDIT:3183:0,SET_CLOCK:1640:60000,OLDER_OBJECT:6683:3000,INSPECT:4752:20000,OLDER_OBJECT:3659:0,APPLY:3679:0,UPDATE:353:0,FAULT:1931:20000,UPDATE:3051:3000,UPDATE:4990:8000,FAULT:4627:60000,UPDATE:248:0,KUBECTL_FLEET:3564:3000,RECONCILE:642:20000,KUBECTL_FLEET:6165:8000,FAULT:9570:0,DELETE:3477:3000,MOVE:4643:3000,ADOPTION:3946:300,SET_CLOCK:2565:3000,MOVE:3687:8000,DELETE_BY_PLAN:9027:20000,CHANGE_FEATURE:7441:20000,MOVE:9526:300,RECONCILE:2308:20000,INSPECT:9134:0"))
                .contains("MOVE DedicatedEtcd to other")
                .doesNotContain("remedy");
    }

    @Test
    void volume_lostBeforeAnOlderCopyIsCorrected_isReportedAsBeyondRepair() {
        assertThat(run("622515724,ONE_MEMBER,DELETE,ROTATE:3527:180000,OLDER_COPY:2703:3000,LOSE_VOLUME:3184:300"))
                .contains("no remedy: all volumes lost without a snapshot");
    }

    @Test
    @Tag("remedy")
    void recordSecret_createdByASuspendedProcessAfterTheDeletion_isNamedInTheRemedy() {
        assertThat(
                        run(
                                "-522878814,SHARED,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,ROTATE:9694:0,RECONCILE:6337:8000,SUSPEND:4538:3000,RECONCILE:2247:60000,KUBECTL_DELETE_TENANT:4558:3000,RECONCILE:8272:0,APPLY:2963:3000,RECONCILE:1761:3000,ROTATE:8921:180000"))
                .contains("remedy: delete the record of the deleted tenant");
    }

    @Test
    void firstMember_replacementIsCancelledBeforeItsPromotion_votesWhenAnotherNodeIsLost() {
        assertThat(
                        run(
                                "-522876955,THREE_MEMBERS,RETAIN,FAULT:4465:20000,FAULT:8811:8000,CHANGE_FEATURE:8051:3000,CREATE:4221:0,APPLY:7565:8000,FAULT:3296:3000,LOSE_VOLUME:4697:1000,CHANGE_FEATURE:4891:300,UPGRADE:4102:0,UPGRADE:9145:3000,BUCKET:3914:1000,CREATE:6384:20000,NODE_FAULT:769:60000,KUBECTL_FOREIGN_SECRET:454:60000,NODE_FAULT:5932:0"))
                .contains("LOSE_VOLUME data-acme-etcd-0", "node-2 is lost and deleted");
    }

    @Test
    @Tag("remedy")
    void spec_refusedByACallBeforeTheOperatorHasPlannedIt_isRetried() {
        assertThat(
                        run(
                                "-522876722,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:0:8000,CHANGE_FEATURE:5508:60000,KUBECTL_RESTORE:6132:60000,KUBECTL_RESTORE:546:1000,BREAK_RELEASE:3223:1000,KUBECTL_SNAPSHOT:820:8000,UPGRADE:4065:0,BUCKET:8206:60000,RECONCILE:6589:0,KUBECTL_APPLY:2351:300"))
                .contains("remedy: delete the failed request");
    }

    @Test
    void creation_versionRisesByTwoMinors_waitsForTheOldReplicas() {
        assertThat(
                        run(
                                "1156757773,SHARED,DELETE,CREATE:5572:3000,CHANGE_FEATURE:2956:1000,KUBECTL_APPLY:599:1000,CANCEL:7950:1000,CREATE:7480:1000,KUBECTL_DELETE_TENANT:8287:60000,KUBECTL_APPLY:4:300,FAULT:8295:1000,OLDER_OBJECT:7027:1000,CHANGE_FEATURE:1321:1000"))
                .contains("KUBECTL_DELETE_TENANT", "version 1.37.2");
    }

    @Test
    void creation_cancelledBeforeTheOwnerMarkerOfTheDatabase_writesItLater() {
        assertThat(
                        run(
                                "-1994768483,POSTGRESQL,DELETE,KUBECTL_SNAPSHOT:0:8000,DELETE_BY_PLAN:3750:1000,KUBECTL_APPLY:7980:8000,CHANGE_FEATURE:6460:1000,KUBECTL_RESTORE:6914:300,CHANGE_FEATURE:7324:1000,APPLY:15:60000,TENANT_FROM_BACKUP:9853:60000"))
                .contains("TENANT_FROM_BACKUP with status")
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void etcd_oneNodeIsDeletedAndAnotherVolumeIsLost_namesTheRecovery() {
        assertThat(
                        run(
                                "2110260620,THREE_MEMBERS,RETAIN,ENCRYPT:4:20000,ENCRYPT:0:20000,APPLY:1077:8000,CANCEL:1665:60000,CHANGE_FEATURE:8584:8000,CANCEL:8196:60000,CANCEL:3937:0,KUBECTL_SCHEDULE:114:0,CHANGE_FEATURE:7692:0,CANCEL:8533:0,CHANGE_FEATURE:2105:300,RESTART_CONTAINER:9194:0,NODE_FAULT:994:3000,LOSE_VOLUME:1212:3000"))
                .contains(
                        "node-1 is lost and deleted", "LOSE_VOLUME data-acme-etcd-2", "remedy: recover from a member");
    }

    @Test
    void encryption_orphanedReplicasLackTheFirstKeyAndTheirSecretsAreGone_sharesItFirst() {
        assertThat(
                        run(
                                "1875518442,THREE_MEMBERS,SNAPSHOT,CHANGE_FEATURE:6262:1000,KUBECTL_DELETE_OBJECT:7705:1000,OLDER_COPY:4157:60000"))
                .contains("Deployment acme Orphan", "OLDER_COPY TenantControlPlane");
    }

    @Test
    void encryption_orphanedReplicasLackTheNextKeyAndTheirSecretsAreGone_sharesItFirst() {
        assertThat(
                        run(
                                "1875518442,THREE_MEMBERS,SNAPSHOT,KUBECTL_SNAPSHOT:504:1000,CHANGE_FEATURE:6262:1000,SHARE_ADDRESS:5550:60000,KUBECTL_DELETE_OBJECT:7705:1000,OLDER_COPY:4157:60000,CHANGE_FEATURE:5487:0"))
                .contains("Deployment acme Orphan", "CHANGE_FEATURE aesgcm");
    }

    @Test
    void finalSnapshot_olderSpecHasFewerMembers_startsAllThatHaveVolumes() {
        assertThat(
                        run(
                                "-528348445,ONE_MEMBER,SNAPSHOT,ENCRYPT:0:20000,KUBECTL_APPLY:4368:1000,ROTATE:7004:20000,OLDER_COPY:7718:20000,DELETE_BY_PLAN:9803:1000"))
                .contains("three members", "OLDER_COPY EVERYTHING", "DELETE_BY_PLAN");
    }

    @Test
    void finalSnapshot_olderSpecHasStartedTooFewMembers_startsAllThatHaveVolumes() {
        assertThat(
                        run(
                                "-528348445,ONE_MEMBER,SNAPSHOT,ENCRYPT:0:20000,RECONCILE:7872:0,KUBECTL_CREDENTIAL:9017:0,OLDER_COPY:5559:300,KUBECTL_CREDENTIAL:4322:60000,FAULT:8719:20000,KUBECTL_APPLY:4368:1000,ROTATE:7004:20000,OLDER_COPY:7718:20000,CONTROL_ROTATION:5761:60000,KUBECTL_CREDENTIAL:2797:20000,KUBECTL_CREDENTIAL:2098:1000,NODE_FAULT:1581:3000,FAULT:2844:60000,NODE_FAULT:3645:8000,DELETE_BY_PLAN:9803:1000"))
                .contains("three members", "OLDER_COPY EVERYTHING", "DELETE_BY_PLAN");
    }

    @Test
    void restore_retainedTenantAsksForAKeyThatItNeverGot_createsIt() {
        assertThat(
                        run(
                                "-528347220,ONE_MEMBER,RETAIN,KUBECTL_SNAPSHOT:0:8000,OLDER_COPY:663:1000,RESTORE:8904:3000,KUBECTL_INVALID_EDIT:5781:300,OLDER_COPY:2791:300,APPLY:254:60000,ADOPTION:2205:60000,CANCEL:5493:20000,APPLY:6295:3000,RESTORE:7394:3000,ROTATE:1041:20000,KUBECTL_APPLY:2641:0,OLDER_OBJECT:9625:1000,CHANGE_FEATURE:7424:8000,OLDER_OBJECT:4502:300,KUBECTL_DELETE_TENANT:1719:60000,NODE_FAULT:3929:3000,RESTORE:7347:60000,NODE_FAULT:7911:60000,CHANGE_FEATURE:4923:8000,NODE_FAULT:4518:300,BUCKET:2187:0"))
                .contains("APPLY encryption", "KUBECTL_DELETE_TENANT");
    }

    @Test
    void withdrawnReplica_withoutADeployment_returnsWithItsNode() {
        assertThat(
                        run(
                                "-528347400,ONE_MEMBER,RETAIN,LOSE_VOLUME:4091:60000,NODE_FAULT:1190:8000,KUBECTL_DELETE_OBJECT:5018:8000,NODE_FAULT:8795:300"))
                .contains("Deployment acme Orphan", "node-1 is lost");
    }

    @Test
    void runningRestore_recreatedWithoutStatusWhileItsTenantIsDeleted_isANewRequest() {
        assertThat(
                        run(
                                "-528347011,THREE_MEMBERS,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:3558:8000,KUBECTL_DELETE_TENANT:513:0,REQUESTS_FROM_BACKUP:793:60000"))
                .contains("KUBECTL_DELETE_TENANT", "REQUESTS_FROM_BACKUP without status");
    }

    @Test
    void deletion_newResourceNamesAnotherDatastoreThanTheRetainedData_keepsTheCas() {
        assertThat(
                        run(
                                "1507802791,PASSWORDS,RETAIN,APPLY:5124:300,DELETE:7825:0,FAULT:5562:20000,UPGRADE:1516:1000,KUBECTL_INVALID_EDIT:2378:300,MOVE:7834:3000,DELETE:6885:0,MOVE:1603:60000"))
                .contains("remedy: create the tenant again in store");
    }

    @Test
    void lostRecord_moveFromNamesTheWrongDatastore_isCorrectedFirst() {
        assertThat(
                        run(
                                "1507802813,ONE_MEMBER,RETAIN,KUBECTL_DELETE_TENANT:5665:20000,OLDER_COPY:3596:0,CHANGE_FEATURE:8344:60000,ENTER_MANAGED_ETCD:5289:100000,ENTER_MANAGED_ETCD:2159:3000,DELETE_BY_PLAN:6660:60000,KUBECTL_INVALID_EDIT:9320:0,MOVE:7727:0"))
                .containsSubsequence("remedy: name datastore DedicatedEtcd", "remedy: restore the annotation");
    }

    @Test
    void volumes_twoAreLostWhileTheMembersHaveNoStatefulSet_recoversFromTheLastOne() {
        assertThat(
                        run(
                                "147525975,THREE_MEMBERS,DELETE,ROTATE:8349:20000,KUBECTL_DELETE_OBJECT:56:3000,LOSE_VOLUME:8273:8000,LOSE_VOLUME:3161:60000"))
                .contains("remedy: recover from a member");
    }

    @Test
    void adoption_caIsDeletedDuringAnInterruptedHandBack_asksToRestoreIt() {
        assertThat(
                        run(
                                "-359265623,ADOPTED,RETAIN,DELETE:9307:0,KUBECTL_APPLY:3610:300,KUBECTL_DELETE_OBJECT:2360:1000"))
                .contains("remedy: restore Secrets");
    }

    @Test
    void olderSecrets_restoredAfterALongCallOfAnotherProcess_areNoticedSoon() {
        assertThat(
                        run(
                                "-1202183946,POSTGRESQL,DELETE,KUBECTL_SNAPSHOT:0:8000,SET_CLOCK:6625:0,CHANGE_FEATURE:2673:1000,ROTATE:1340:180000,KUBECTL_EDIT_OBJECT:6816:20000,RESTORE:2180:20000,OLDER_COPY:2113:20000"))
                .contains("remedy: restore Secrets");
    }

    @Test
    void restore_twoOfItsNewVolumesAreLost_completesWhenCalledAgain() {
        assertThat(
                        run(
                                "-264935764,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:0:8000,RESTORE:4688:3000,APPLY:6363:3000,LOSE_VOLUME:1819:3000,LOSE_VOLUME:4551:300"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    void revocation_resourceIsRecreatedDuringASecondRequest_completes() {
        assertThat(
                        run(
                                "-1544018852,PASSWORDS,SNAPSHOT,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,CHANGE_FEATURE:398:300,ROTATE:5946:300,ROTATE:7470:1000,RESTART_CONTAINER:8022:1000,TENANT_FROM_BACKUP:5247:300"))
                .contains("ROTATE revoking", "TENANT_FROM_BACKUP");
    }

    @Test
    void deletion_creationStoppedBeforeTheLastKey_takesNoFinalSnapshot() {
        assertThat(
                        run(
                                "-2008799878,POSTGRESQL,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,KUBECTL_FOREIGN_SECRET:6758:1000,DELETE:5804:300,RECONCILE:8007:0,CHANGE_FEATURE:6708:20000,APPLY:1521:300,DELETE:6409:20000"))
                .containsSubsequence("DELETE", "APPLY", "DELETE")
                .doesNotContain("remedy");
    }

    @Test
    void adoption_rejectedSpecIsEditedWhileTheFallbackIsPlanned_violatesNoInvariant() {
        assertThat(
                        run(
                                "1306634423,ADOPTED,SNAPSHOT,APPLY:5788:1000,KUBECTL_EDIT_OBJECT:1485:300,CHANGE_FEATURE:8381:8000,CHANGE_FEATURE:7664:0,KUBECTL_APPLY:5344:3000,RESTART_CONTAINER:3908:3000,TENANT_FROM_BACKUP:8137:0,CHANGE_DATA_STORE:6013:8000,KUBECTL_APPLY:3591:300,KUBECTL_APPLY:6786:3000,FAULT:1096:20000,UPDATE:8116:8000,DELETE:7967:300"))
                .containsSubsequence("KUBECTL_APPLY encryption", "DELETE");
    }

    @Test
    @Tag("remedy")
    void deletion_retainIsSetAfterTheFinalSnapshotAndTheCaIsDeleted_asksToFinishTheDeletion() {
        assertThat(
                        run(
                                "-782393684,THREE_MEMBERS,SNAPSHOT,ENCRYPT:0:20000,CHANGE_FEATURE:8900:60000,SET_CLOCK:9490:20000,CONTROL_ROTATION:1383:20000,ROTATE:9632:8000,DELETE:3012:300,FAULT:4792:3000,APPLY:1629:0,KUBECTL_APPLY:8338:3000"))
                .containsSubsequence("APPLY RETAIN", "remedy: finish the deletion");
    }

    @Test
    @Tag("remedy")
    void deletion_retainIsSetAfterPolicyDeleteHasDeletedTheCa_asksToFinishTheDeletion() {
        assertThat(run("1,THREE_MEMBERS,DELETE,FAULT:58:0,DELETE:0:3000,KUBECTL_APPLY:12:3000"))
                .containsSubsequence("KUBECTL_APPLY RETAIN", "remedy: finish the deletion");
    }

    @Test
    @Tag("remedy")
    void retain_setAfterAKilledDeletionRemovedAllKeys_isRefused() {
        assertThat(run("1,THREE_MEMBERS,DELETE,FAULT:16:0,DELETE:0:3000,KUBECTL_APPLY:12:3000"))
                .contains("remedy: finish the deletion");
    }
}
