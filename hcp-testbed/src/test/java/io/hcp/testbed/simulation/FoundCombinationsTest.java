package io.hcp.testbed.simulation;

import static io.hcp.testbed.simulation.FoundDefectsTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests: shrunk histories in which older copies, rotations, upgrades or adoptions exposed a defect. */
@Tag("data-safety")
class FoundCombinationsTest {
    @Test
    @Tag("remedy")
    void rollBack_ofAnOlderCopyOfAFinishedRotation_doesNotTrustTheRevokedCa() {
        assertThat(
                        run(
                                "274,SHARED,DELETE,ENCRYPT:0:20000,ROTATE:1872:180000,OLDER_COPY:9495:3000,CONTROL_ROTATION:9866:0"))
                .contains("Secret acme.generations", "TakeBack", "remedy: restore Secrets");
    }

    @Test
    void rejectedSpec_statusFromBeforeEncryption_keepsEncrypting() {
        assertThat(run("130,PASSWORDS,SNAPSHOT,ENCRYPT:0:20000,OLDER_COPY:1009:300,KUBECTL_FOREIGN_SECRET:7226:60000"))
                .contains("with status", "KUBECTL_FOREIGN_SECRET");
    }

    @Test
    @Tag("remedy")
    void lostState_restoredWithoutTheAssignedFields_isAccepted() {
        assertThat(run("108,ONE_MEMBER,RETAIN,DELETE:697:3000,OLDER_COPY:1876:300"))
                .contains("remedy: restore the annotation");
    }

    @Test
    @Tag("remedy")
    void openAdoption_keyDeleted_isHandedBackAndAdoptedAgain() {
        assertThat(run("160,ADOPTED,DELETE,KUBECTL_DELETE_OBJECT:816:300")).contains("remedy: hand back");
    }

    @Test
    @Tag("remedy")
    void upgradeInTheSpec_itsFailedRequestIsDeleted_starts() {
        assertThat(
                        run(
                                "1008,POSTGRESQL,RETAIN,KUBECTL_SNAPSHOT:0:8000,RESTART_CONTAINER:8764:8000,KUBECTL_APPLY:6783:3000,RECONCILE:8871:0,CHANGE_FEATURE:9507:0,KUBECTL_RESTORE:8904:300,KUBECTL_RESTORE:5649:3000,UPGRADE:9864:3000,FAULT:8299:3000"))
                .contains("UPGRADE TenantOperation", "remedy: delete the failed request");
    }

    @Test
    @Tag("remedy")
    void restore_specAsksForAKeyThatWasNotCreatedYet_createsIt() {
        assertThat(
                        run(
                                "1372,ONE_MEMBER,DELETE,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,OLDER_COPY:9296:60000,UPGRADE:5281:300,FAULT:1441:8000,LOSE_VOLUME:3699:20000,CHANGE_FEATURE:2141:8000"))
                .contains("aesgcm", "remedy: restore a snapshot");
    }

    @Test
    @Tag("remedy")
    void openAdoption_clusterCaDeleted_isNotHandedBackWithoutIt() {
        assertThat(run("1582,ADOPTED,SNAPSHOT,KUBECTL_DELETE_OBJECT:5908:20000"))
                .contains("Secret acme-ca", "remedy: restore Secrets")
                .doesNotContain("hand back");
    }

    @Test
    void encryption_turnedOnWhileReplicasHaveNoDeployment_sharesTheKeyFirst() {
        assertThat(
                        run(
                                "1466,POSTGRESQL,RETAIN,CHANGE_FEATURE:9485:1000,FAULT:2972:300,KUBECTL_DELETE_OBJECT:1656:0,BREAK_RELEASE:9185:3000,SUSPEND:3032:1000,KUBECTL_SNAPSHOT:7158:3000"))
                .contains("kms", "Deployment acme Orphan");
    }

    @Test
    void rejectedSpec_onlyTheDatastoreKnowsOfTheEncryption_keepsEncrypting() {
        assertThat(
                        run(
                                "2075,POSTGRESQL,RETAIN,ENCRYPT:0:20000,OLDER_COPY:9705:300,UPGRADE:7584:300,CHANGE_FEATURE:5388:0"))
                .contains("EVERYTHING", "with status");
    }

    @Test
    @Tag("remedy")
    void olderCopyOfEverything_andTheDataIsLost_doesNotUndoARotation() {
        assertThat(
                        run(
                                "1016,ONE_MEMBER,SNAPSHOT,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,KUBECTL_APPLY:4236:8000,ROTATE:7695:240000,KUBECTL_DELETE_CLAIM:2653:1000,OLDER_COPY:3789:0"))
                .contains("EVERYTHING", "remedy: restore Secrets");
    }

    @Test
    void olderCopy_fromTheMiddleOfACompletedRestore_doesNotAskToRepeatIt() {
        assertThat(
                        run(
                                "1575,POSTGRESQL,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:526:0,KUBECTL_APPLY:1882:8000,OLDER_COPY:7218:0"))
                .contains("KUBECTL_RESTORE", "OLDER_COPY TenantControlPlane")
                .doesNotContain("remedy");
    }

    @Test
    void confirmedAdoption_deleted_isCreatedAgainFromGit() {
        assertThat(
                        run(
                                "11307,ADOPTED,SNAPSHOT,ADOPTION:3771:0,CHANGE_FEATURE:9362:20000,KUBECTL_DELETE_TENANT:5223:1000"))
                .contains("confirm the adoption", "KUBECTL_DELETE_TENANT");
    }

    @Test
    @Tag("remedy")
    void olderStatus_fromBeforeMembersWereAdded_namesARemedyThatKeepsAllData() {
        assertThat(run("12448,ONE_MEMBER,RETAIN,APPLY:3498:20000,OLDER_COPY:3882:0"))
                .contains("three members", "remedy: register the claims");
    }

    @Test
    void upgradeRequest_duringAnotherUpgradeAndARevocation_beginsAfterBoth() {
        assertThat(
                        run(
                                "15122,ONE_MEMBER,SNAPSHOT,CHANGE_FEATURE:7810:3000,ROTATE:8278:3000,UPGRADE:6323:300,KUBECTL_EDIT_OBJECT:3704:60000"))
                .contains("version 1.35.9", "revoking", "UPGRADE TenantOperation")
                .doesNotContain("remedy");
    }

    @Test
    void restoreRequest_retriedWhileTheTenantIsDeleted_doesNotCreateItAgain() {
        assertThat(
                        run(
                                "201155,ONE_MEMBER,DELETE,KUBECTL_SNAPSHOT:0:8000,REQUESTS_FROM_BACKUP:7213:1000,KUBECTL_RESTORE:11:300,CHANGE_FEATURE:6766:1000,FAULT:6741:0,KUBECTL_SNAPSHOT:9925:3000,DELETE:3006:8000"))
                .contains("KUBECTL_RESTORE", "DELETE");
    }

    @Test
    void snapshot_tenantIsCreatedAgainMeanwhile_doesNotMixOldDataWithNewKeys() {
        assertThat(
                        run(
                                "300532,PASSWORDS,SNAPSHOT,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,SUSPEND:5452:0,DELETE_BY_PLAN:6123:60000,KUBECTL_FOREIGN_SECRET:3636:300,CREATE:7231:0,KUBECTL_APPLY:6574:1000,KUBECTL_DELETE_REQUEST:6018:1000,KUBECTL_EDIT_OBJECT:288:60000,ROTATE:5852:180000,CHANGE_DATA_STORE:7240:300,FAULT:6909:8000"))
                .contains("SUSPEND", "DELETE_BY_PLAN", "CREATE");
    }

    @Test
    @Tag("remedy")
    void restore_duringARecoveryThatHasAddedALearner_foundsANewEtcd() {
        assertThat(
                        run(
                                "401677,THREE_MEMBERS,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,KUBECTL_APPLY:2699:8000,LOSE_VOLUME:241:0,LOSE_VOLUME:6179:60000,CHANGE_FEATURE:2263:8000,KUBECTL_DELETE_CLAIM:3720:60000,BUCKET:7265:3000,RESTART_CONTAINER:9219:3000"))
                .contains("remedy: recover from a member", "remedy: restore a snapshot");
    }

    @Test
    void olderCopy_justBeforeARestoreCompletes_servesTheRestoredData() {
        assertThat(
                        run(
                                "401469,ONE_MEMBER,RETAIN,KUBECTL_SNAPSHOT:0:8000,INSPECT:2123:300,CHANGE_DATA_STORE:4561:3000,APPLY:5297:0,ENCRYPT:93:3000,LOSE_VOLUME:5683:8000,CHANGE_FEATURE:1310:20000,CHANGE_DATA_STORE:7256:20000,KUBECTL_COPY_NEIGHBOUR:3826:300,RESTORE:6239:8000,OLDER_COPY:3431:300"))
                .contains("RESTORE of", "OLDER_COPY EVERYTHING");
    }

    @Test
    void delete_againAfterRetainAndAnOlderCaSecret_keepsTheData() {
        assertThat(
                        run(
                                "500240,THREE_MEMBERS,RETAIN,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,UPGRADE:5715:0,DELETE_BY_PLAN:8157:60000,UPGRADE:4405:1000,OLDER_COPY:1797:60000,SET_CLOCK:5355:3000,DELETE_BY_PLAN:7013:3000,OLDER_COPY:6882:8000,KUBECTL_SNAPSHOT:9871:8000,APPLY:3907:60000,KUBECTL_FOREIGN_SECRET:4985:300"))
                .contains("remedy: restore the annotation");
    }

    @Test
    void planDelete_whileAnAdoptionIsConfirmed_endsWithoutAnUntypedError() {
        assertThat(run("600994,ADOPTED,DELETE,ADOPTION:884:1000,DELETE_BY_PLAN:2626:20000"))
                .contains("confirm the adoption", "DELETE_BY_PLAN");
    }

    @Test
    void olderCopy_ofATenantRetainedDuringARestore_needsThatRestoreToFinish() {
        assertThat(
                        run(
                                "602146,THREE_MEMBERS,RETAIN,KUBECTL_SNAPSHOT:0:8000,RESTORE:6137:300,DELETE:5052:3000,OLDER_COPY:8214:300"))
                .contains("OLDER_COPY", "remedy: restore a snapshot");
    }

    @Test
    void etcdScaledToZeroDuringCreation_tenantStillStarts() {
        assertThat(
                        run(
                                "601096,ONE_MEMBER,DELETE,KUBECTL_DELETE_TENANT:4147:20000,CHANGE_FEATURE:5764:3000,KUBECTL_EDIT_OBJECT:6008:300"))
                .contains("KUBECTL_EDIT_OBJECT StatefulSet acme-etcd");
    }

    @Test
    void deletion_afterOlderCopyDuringRestore_successorServes() {
        assertThat(
                        run(
                                "800986,ONE_MEMBER,DELETE,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:8985:8000,OLDER_COPY:1916:300,KUBECTL_DELETE_TENANT:7030:300"))
                .contains("OLDER_COPY EVERYTHING");
    }

    @Test
    void restore_rotatedSnapshotOfPredecessor_keepsTheKeysOfTheSuccessor() {
        assertThat(
                        run(
                                "900048,SHARED,DELETE,KUBECTL_SNAPSHOT:0:8000,TENANT_FROM_BACKUP:5021:3000,KUBECTL_SCHEDULE:1551:20000,ROTATE:7360:180000,KUBECTL_DELETE_TENANT:8506:8000,KUBECTL_SNAPSHOT:9729:8000,CHANGE_FEATURE:3085:8000,KUBECTL_RESTORE:5464:0"))
                .contains("KUBECTL_RESTORE")
                .doesNotContain("remedy");
    }

    @Test
    void finalSnapshot_requestedWhileRetainingATenantWithoutStatus_isTaken() {
        assertThat(
                        run(
                                "1000612,PASSWORDS,RETAIN,ENCRYPT:0:20000,ADOPTION:541:1000,KUBECTL_DELETE_TENANT:5319:3000,OLDER_COPY:7773:3000,KUBECTL_DELETE_TENANT:9267:1000,KUBECTL_APPLY:1627:0"))
                .contains("KUBECTL_APPLY SNAPSHOT")
                .doesNotContain("remedy");
    }

    @Test
    void olderCopy_whileAnUpgradeWaitsForItsSnapshot_isRepaired() {
        assertThat(run("1200229,ONE_MEMBER,DELETE,CHANGE_FEATURE:8401:1000,OLDER_COPY:2547:1000"))
                .contains("version 1.37.2", "OLDER_COPY");
    }

    @Test
    void newTarget_halfUpgradedReplicasHaveOlderCertificates_areRepairedFirst() {
        assertThat(
                        run(
                                "1301217,THREE_MEMBERS,RETAIN,ROTATE:3135:180000,ROTATE:8484:180000,CHANGE_FEATURE:1950:8000,KUBECTL_FOREIGN_SECRET:6290:3000,OLDER_COPY:3129:0,OLDER_COPY:4060:300,CHANGE_FEATURE:8676:60000"))
                .contains("OLDER_COPY ALL_SECRETS", "version 1.37.2");
    }

    @Test
    void upgradeOperation_specRedirectsAnOpenUpgradeToItsVersion_followsIt() {
        assertThat(
                        run(
                                "1301539,ONE_MEMBER,SNAPSHOT,UPGRADE:941:1000,ROTATE:8100:1000,KUBECTL_SNAPSHOT:6385:20000,UPGRADE:7098:1000"))
                .contains("request-4 1.37.2")
                .doesNotContain("remedy");
    }

    @Test
    void firstEncryptionKey_startupSecretIsDeletedWhileItIsShared_reachesEveryReplicaFirst() {
        assertThat(
                        run(
                                "1500950,PASSWORDS,DELETE,CHANGE_FEATURE:4339:1000,KUBECTL_APPLY:8291:1000,KUBECTL_DELETE_OBJECT:3492:3000,RESTART_CONTAINER:6999:0"))
                .contains("aesgcm", "RESTART_CONTAINER");
    }

    @Test
    void finalSnapshot_creationKilledBeforeTheDatabaseExists_doesNotBlockTheDeletion() {
        assertThat(
                        run(
                                "1701563,PASSWORDS,SNAPSHOT,KUBECTL_DELETE_TENANT:6100:60000,FAULT:7452:0,APPLY:2880:0,OLDER_OBJECT:3377:3000,KUBECTL_DELETE_TENANT:2915:8000"))
                .contains("KILL after 69 requests")
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void restore_claimDeletedWhileItRuns_isFinishedByCallingItAgain() {
        assertThat(
                        run(
                                "1800301,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:0:8000,DELETE_BY_PLAN:1187:8000,CHANGE_FEATURE:1526:1000,KUBECTL_RESTORE:8916:0,KUBECTL_SCHEDULE:8488:8000,KUBECTL_DELETE_CLAIM:6109:60000"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    @Tag("remedy")
    void finalSnapshot_onlyVolumeLostBeforeAnOrphaningDeletion_namesPolicyRetain() {
        assertThat(
                        run(
                                "1800593,ONE_MEMBER,SNAPSHOT,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,ENCRYPT:7690:20000,FAULT:2653:60000,KUBECTL_CREDENTIAL:3034:0,RECONCILE:2459:300,LOSE_VOLUME:4335:0,RECONCILE:251:3000,CONTROL_ROTATION:3230:1000,CONTROL_ROTATION:6607:0,KUBECTL_DELETE_TENANT:2739:60000"))
                .contains("remedy: retain instead");
    }

    @Test
    void failover_operatorCutOffJustAfterANodeGotANewReplica_leavesThatReplica() {
        assertThat(
                        run(
                                "2400070,ONE_MEMBER,RETAIN,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,CHANGE_FEATURE:5755:0,LOSE_VOLUME:1907:20000,KUBECTL_RESTORE:7467:0,ROTATE:3949:180000,KUBECTL_RESTORE:9214:3000,DELETE_BY_PLAN:390:0,ROTATE:215:300,FAULT:6368:60000,NODE_FAULT:777:20000"))
                .contains("operator cut off")
                .doesNotContain("replica withdrawn");
    }

    @Test
    @Tag("remedy")
    void deleteManagedEtcd_gitCreatesItsTenantAgainFirst_saysToDeleteThatTenant() {
        assertThat(
                        run(
                                "43,ONE_MEMBER,SNAPSHOT,ENTER_MANAGED_ETCD:3386:48000,ENTER_MANAGED_ETCD:3247:20000,MANAGED_ETCD_FAULT:1948:300,MANAGED_ETCD_FAULT:1654:20000,DELETE:4123:20000,MANAGED_ETCD_FAULT:7221:1000"))
                .contains("remedy: delete the new tenant");
    }

    @Test
    void retainedDuringARestore_withANewerVersionInGit_isRestoredAtTheVersionThatRan() {
        assertThat(
                        run(
                                "50,ONE_MEMBER,DELETE,KUBECTL_SNAPSHOT:0:8000,UPGRADE:5964:3000,KUBECTL_RESTORE:71:0,KUBECTL_APPLY:435:300,CHANGE_FEATURE:5143:0,NODE_FAULT:4149:0,ROTATE:4109:180000,CANCEL:8162:60000,KUBECTL_DELETE_TENANT:112:300"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    void hibernation_moveEndsAfterGitHasWithdrawnIt_fallsAsleep() {
        assertThat(
                        run(
                                "1480646998,THREE_MEMBERS,DELETE,DELETE_BY_PLAN:9896:0,UPGRADE:3226:3000,BREAK_RELEASE:4507:0,CHANGE_FEATURE:9415:8000,ENTER_MANAGED_ETCD:8870:43000,ENTER_MANAGED_ETCD:9938:60000,MOVE:7904:60000,HIBERNATE:3862:0"))
                .containsSubsequence("remedy: stay in managed", "fell asleep");
    }
}
