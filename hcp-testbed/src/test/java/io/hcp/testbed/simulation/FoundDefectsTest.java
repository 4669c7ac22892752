package io.hcp.testbed.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests: shrunk histories that once exposed a defect. */
@Tag("data-safety")
class FoundDefectsTest {
    static String run(String history) {
        Simulation.Result result = Simulation.run(History.parse(history));
        assertThat(result.violation()).as("%s", result).isEmpty();
        return result.toString();
    }

    @Test
    void retainedTenant_invalidSpecIsDeleted_stillComesBack() {
        assertThat(run("52,ONE_MEMBER,RETAIN,DELETE:6402:20000,KUBECTL_INVALID_EDIT:185:20000,DELETE:2626:20000"))
                .doesNotContain("remedy");
    }

    @Test
    void volume_lostWhileMembersJoin_isReplaced() {
        assertThat(run("113,THREE_MEMBERS,RETAIN,KUBECTL_DELETE_TENANT:4795:60000,APPLY:3663:3000,LOSE_VOLUME:8593:0"))
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void volume_lostAndRetainedEmpty_isNamedWhenTheTenantComesBack() {
        assertThat(run("90,ONE_MEMBER,SNAPSHOT,SNAPSHOT:0:20000,LOSE_VOLUME:0:1000,KUBECTL_DELETE_TENANT:2680:0"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    @Tag("remedy")
    void volume_lostAfterAnEmptyOneWasRecorded_theLastOneIsRecoveredFrom() {
        assertThat(run("1,THREE_MEMBERS,RETAIN,LOSE_VOLUME:0:0,TENANT_FROM_BACKUP:7014:60000,LOSE_VOLUME:1:60000"))
                .contains("remedy: recover from a member");
    }

    @Test
    @Tag("remedy")
    void volume_lostTogetherWithTheStatus_isNamedAndReplaced() {
        assertThat(run("1,THREE_MEMBERS,RETAIN,LOSE_VOLUME:0:0,TENANT_FROM_BACKUP:7014:60000"))
                .contains("without status", "remedy: delete an empty claim");
    }

    @Test
    @Tag("remedy")
    void volumes_twoLostTogetherWithTheStatus_theSurvivorIsNamed() {
        assertThat(
                        run(
                                "308,THREE_MEMBERS,SNAPSHOT,KUBECTL_DELETE_CLAIM:2558:0,KUBECTL_DELETE_CLAIM:2827:3000,TENANT_FROM_BACKUP:4971:11000"))
                .contains("remedy: recover from a member");
    }

    @Test
    @Tag("remedy")
    void tenant_fromABackupWithoutStatusAndVolumes_doesNotStartEmpty() {
        assertThat(
                        run(
                                "42,ONE_MEMBER,SNAPSHOT,SNAPSHOT:0:8000,KUBECTL_DELETE_CLAIM:6201:8000,TENANT_FROM_BACKUP:7014:4000"))
                .contains("without status", "remedy: restore a snapshot");
    }

    @Test
    void etcd_scaledToZero_startsAgain() {
        assertThat(run("21,THREE_MEMBERS,DELETE,KUBECTL_EDIT_OBJECT:9138:20000"))
                .contains("StatefulSet acme-etcd")
                .doesNotContain("remedy");
    }

    @Test
    void lastSnapshot_takenByAProcessWhoseClockIsBehind_isAccepted() {
        assertThat(run("87,THREE_MEMBERS,SNAPSHOT,SET_CLOCK:7808:0,SET_CLOCK:7809:0,DELETE:0:8000"))
                .contains("PT-10H")
                .doesNotContain("remedy");
    }

    @Test
    void retainedTenant_deletedBeforeItServed_comesBack() {
        assertThat(run("492,SHARED,DELETE,DELETE:7169:60000,KUBECTL_APPLY:3358:3000,KUBECTL_DELETE_TENANT:171:1000"))
                .doesNotContain("remedy");
    }

    @Test
    void lastSnapshot_etcdStoppedWhileAMemberJoined_isTaken() {
        assertThat(
                        run(
                                "1027,ONE_MEMBER,SNAPSHOT,KUBECTL_APPLY:182:3000,TENANT_FROM_BACKUP:4921:60000,DELETE_BY_PLAN:1421:0"))
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void deletion_retainingADeletedClaim_namesAPolicyThatEndsIt() {
        assertThat(run("1454,THREE_MEMBERS,RETAIN,KUBECTL_DELETE_CLAIM:5303:0,KUBECTL_DELETE_TENANT:7295:3000"))
                .contains("remedy: leave a snapshot instead");
    }

    @Test
    void restore_sharedEtcdWithoutAWriteSinceTheSnapshot_isDone() {
        assertThat(run("237,SHARED,SNAPSHOT,SNAPSHOT:0:500,RESTORE:0:8000"))
                .contains("RESTORE of")
                .doesNotContain("remedy");
    }

    @Test
    void etcd_stoppedWhileAMemberJoined_resumesByItself() {
        assertThat(run("1784,ONE_MEMBER,SNAPSHOT,KUBECTL_APPLY:9684:3000,TENANT_FROM_BACKUP:2157:1000"))
                .doesNotContain("remedy");
    }

    @Test
    void restore_suspendedWhileAnotherProcessFinishesIt_deletesNothingAfterwards() {
        Simulation.Result result = Simulation.run(
                History.parse("5,SHARED,RETAIN,KUBECTL_SNAPSHOT:0:20000,SUSPEND:101:0,KUBECTL_RESTORE:0:60000"));

        assertThat(result.violation()).as("%s", result).isEmpty();
        assertThat(result.trace().counts()).containsKeys("SUSPEND hit a request", "restore begun");
    }

    @Test
    @Tag("remedy")
    void retention_caDeletedBefore_waitsForItsBackup() {
        assertThat(
                        run(
                                "2449,THREE_MEMBERS,RETAIN,KUBECTL_DELETE_OBJECT:9289:300,KUBECTL_DELETE_TENANT:9026:4000,DELETE:6478:20000"))
                .contains("Secret acme-ca", "remedy: restore Secrets");
    }

    @Test
    @Tag("remedy")
    void retention_caDeletedAfterwards_isNotMistakenForLeftovers() {
        assertThat(run("2449,THREE_MEMBERS,RETAIN,DELETE:0:8000,KUBECTL_DELETE_OBJECT:5:300,DELETE:6478:20000"))
                .contains("Secret acme-ca", "remedy: restore Secrets");
    }

    @Test
    @Tag("remedy")
    void retainedTenant_inASharedEtcdWithoutOneCa_getsNoNewCa() {
        assertThat(run("3409,SHARED,RETAIN,KUBECTL_DELETE_TENANT:1504:0,FAULT:4464:3000,KUBECTL_DELETE_OBJECT:52:8000"))
                .contains("Secret acme-proxy", "remedy: restore Secrets");
    }

    @Test
    void lastSnapshot_ofATenantThatPostgresqlHasLockedOut_isTaken() {
        assertThat(
                        run(
                                "3672,POSTGRESQL,RETAIN,SET_CLOCK:2242:3000,SET_CLOCK:2289:0,KUBECTL_DELETE_TENANT:453:60000,KUBECTL_APPLY:9576:60000,KUBECTL_DELETE_TENANT:4562:60000"))
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void retainedTenant_deletedDuringARestore_comesBackByAnotherOne() {
        assertThat(
                        run(
                                "4014,THREE_MEMBERS,RETAIN,KUBECTL_SNAPSHOT:2212:20000,RESTORE:1709:8000,KUBECTL_DELETE_TENANT:2195:8000"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    void volume_deletedBetweenThePlanAndTheStartOfEtcd_noEmptyOneIsFounded() {
        assertThat(
                        run(
                                "4527,ONE_MEMBER,SNAPSHOT,KUBECTL_EDIT_OBJECT:7230:1000,APPLY:536:300,KUBECTL_DELETE_CLAIM:2485:3000"))
                .contains("all volumes lost");
    }

    @Test
    void requestedRestore_cancelledByADeletion_doesNotCreateTheTenantAgain() {
        assertThat(
                        run(
                                "4558,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:5291:3000,KUBECTL_RESTORE:3357:21000,DELETE:8682:60000"))
                .contains("KUBECTL_RESTORE TenantOperation")
                .doesNotContain("remedy");
    }

    @Test
    void requestedRestore_thatCreatedTheTenantAndWasCancelledByADeletion_isNotRetried() {
        assertThat(
                        run(
                                "1,SHARED,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,APPLY:4365:1000,KUBECTL_RESTORE:6115:0,SET_CLOCK:6899:300,DELETE_BY_PLAN:4664:8000,FAULT:1299:20000,DELETE_BY_PLAN:4986:8000,SUSPEND:3478:3000,DELETE:5011:3000"))
                .contains("KUBECTL_RESTORE TenantOperation");
    }

    @Test
    void lastSnapshot_etcdScaledToZero_isTaken() {
        assertThat(run("20041,THREE_MEMBERS,SNAPSHOT,KUBECTL_DELETE_TENANT:2586:0,KUBECTL_EDIT_OBJECT:9310:20000"))
                .contains("StatefulSet acme-etcd")
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void retention_emptyClaimWasDeleted_isNotBlocked() {
        assertThat(
                        run(
                                "3078,THREE_MEMBERS,SNAPSHOT,LOSE_VOLUME:8453:3000,LOSE_VOLUME:6170:3000,KUBECTL_DELETE_TENANT:5190:60000,KUBECTL_DELETE_CLAIM:1118:0"))
                .contains("remedy: retain instead")
                .doesNotContain("leave a snapshot");
    }

    @Test
    @Tag("remedy")
    void lastClaimWithData_deletedWithoutAQuorum_getsANewClaim() {
        assertThat(
                        run(
                                "3129,THREE_MEMBERS,DELETE,KUBECTL_DELETE_CLAIM:7858:0,KUBECTL_EDIT_OBJECT:5947:300,KUBECTL_DELETE_CLAIM:5332:3000,KUBECTL_DELETE_CLAIM:6084:3000"))
                .contains("remedy: bind the volume to a new claim");
    }

    @Test
    @Tag("remedy")
    void retention_inTheForegroundAfterAVolumeWasLost_namesTheSurvivor() {
        assertThat(
                        run(
                                "437,THREE_MEMBERS,RETAIN,LOSE_VOLUME:1264:1000,KUBECTL_DELETE_TENANT:5644:1000,LOSE_VOLUME:3080:60000"))
                .contains("remedy: recover from a member");
    }

    @Test
    void retention_onlyClaimReplacedAndDeleted_isNotBlocked() {
        assertThat(run("8315,ONE_MEMBER,RETAIN,LOSE_VOLUME:4363:3000,KUBECTL_DELETE_CLAIM:7491:300,DELETE:3134:0"))
                .doesNotContain("leave a snapshot");
    }

    @Test
    @Tag("remedy")
    void lastSnapshot_statusAndVolumeLost_isNotLeftOut() {
        assertThat(
                        run(
                                "9995,ONE_MEMBER,SNAPSHOT,KUBECTL_DELETE_CLAIM:6795:300,TENANT_FROM_BACKUP:3693:8000,KUBECTL_DELETE_TENANT:6756:8000"))
                .contains("remedy: retain instead");
    }

    @Test
    @Tag("remedy")
    void volume_lostBeforeARestoreHasEnded_isRecognised() {
        assertThat(run("1116,ONE_MEMBER,DELETE,KUBECTL_SNAPSHOT:0:8000,RESTORE:4770:8000,LOSE_VOLUME:4117:1000"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    void deletion_policySnapshotAndEtcdHasNeverStarted_isNotBlocked() {
        assertThat(
                        run(
                                "7132,ONE_MEMBER,SNAPSHOT,DELETE:574:8000,LOSE_IMAGES:9528:0,KUBECTL_APPLY:1876:20000,KUBECTL_DELETE_TENANT:3901:8000"))
                .doesNotContain("remedy");
    }

    @Test
    @Tag("remedy")
    void lastSnapshot_inASharedDatastoreWithoutAKey_waitsForItsBackup() {
        assertThat(
                        run(
                                "4850,POSTGRESQL,SNAPSHOT,KUBECTL_DELETE_OBJECT:3814:3000,DELETE:1281:8000,KUBECTL_RESTORE:5637:60000"))
                .contains("remedy: restore Secrets");
    }

    @Test
    void requestedRestore_statusLostBeforeItsEndIsRecorded_doesNotRunAgain() {
        assertThat(
                        run(
                                "1449,THREE_MEMBERS,RETAIN,KUBECTL_SNAPSHOT:0:8000,KUBECTL_DELETE_DATA_STORE:2898:300,APPLY:8111:3000,SUSPEND:9381:60000,KUBECTL_RESTORE:1478:20000,APPLY:5544:0,KUBECTL_DELETE_OBJECT:9272:0,CANCEL:6295:0,REQUESTS_FROM_BACKUP:673:1000,KUBECTL_DELETE_OBJECT:967:300,SUSPEND:2688:0,FAULT:6369:300"))
                .contains("without status");
    }

    @Test
    @Tag("remedy")
    void member_podReplacedWhileItJoins_getsANewClaim() {
        assertThat(
                        run(
                                "4872,THREE_MEMBERS,DELETE,READ:7679:3000,FAULT:9343:8000,READ:3194:0,KUBECTL_SNAPSHOT:4771:1000,KUBECTL_COPY_NEIGHBOUR:7869:300,LOSE_VOLUME:5060:0,SNAPSHOT:3308:60000,LOSE_VOLUME:4880:0,FAULT:6289:0,TENANT_FROM_BACKUP:3565:20000,LOSE_IMAGES:323:3000,FAULT:836:0"))
                .contains("remedy: delete an empty claim");
    }

    @Test
    @Tag("remedy")
    void member_lostDuringARotation_keepsItsNewClaimWhileItRestarts() {
        assertThat(
                        run(
                                "2500054,THREE_MEMBERS,DELETE,ENCRYPT:0:20000,ROTATE:1494:60000,ROTATE:2575:0,FAULT:2901:300,LOSE_VOLUME:5389:1000,SNAPSHOT:631:60000,LOSE_VOLUME:2362:0,OLDER_COPY:6896:8000,BREAK_RELEASE:1777:3000,READ:3532:60000"))
                .contains("remedy: delete an empty claim");
    }

    @Test
    @Tag("remedy")
    void snapshot_ofATenantThatHasNotFinishedComingBack_isTaken() {
        assertThat(
                        run(
                                "7985,THREE_MEMBERS,RETAIN,KUBECTL_DELETE_TENANT:147:20000,LOSE_IMAGES:1571:3000,APPLY:4538:8000,KUBECTL_DELETE_CLAIM:7471:300,FAULT:5821:60000,KUBECTL_EDIT_OBJECT:2762:8000,KUBECTL_INVALID_EDIT:1957:300,APPLY:1976:3000,KUBECTL_APPLY:2160:3000,KUBECTL_DELETE_CLAIM:1618:20000,FAULT:83:8000,KUBECTL_INVALID_EDIT:4836:0"))
                .contains("remedy: take a snapshot");
    }

    @Test
    @Tag("remedy")
    void refusal_whoseReasonGoesWhileItIsPlanned_leavesTheStatus() {
        assertThat(
                        run(
                                "8992,THREE_MEMBERS,DELETE,INSPECT:1801:300,KUBECTL_APPLY:842:8000,FAULT:5606:60000,LOSE_VOLUME:2170:0,KUBECTL_DELETE_DATA_STORE:3250:300,LOSE_VOLUME:6595:0,FAULT:9129:3000,SET_CLOCK:4299:0,FAULT:8320:8000,DELETE_BY_PLAN:4458:20000,TENANT_FROM_BACKUP:5800:300,FAULT:2284:8000"))
                .contains("remedy: recover from a member");
    }

    @Test
    void retention_chosenAfterTheDataWasDeleted_comesBackByARestore() {
        assertThat(
                        run(
                                "10040,SHARED,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,FAULT:589:1000,SUSPEND:9116:8000,DELETE_BY_PLAN:8696:8000,APPLY:1506:0,KUBECTL_APPLY:2946:60000,RESTORE:8118:20000"))
                .contains("KUBECTL_APPLY RETAIN", "RESTORE of");
    }

    @Test
    @Tag("remedy")
    void lastSnapshot_withoutTheEtcdCa_namesItsSecret() {
        assertThat(run("6063,ONE_MEMBER,SNAPSHOT,KUBECTL_DELETE_OBJECT:650:1000,DELETE:2362:0"))
                .contains("Secret acme-etcd ", "remedy: restore Secrets");
    }

    @Test
    void restore_interruptedAfterTheClaimsWereDeleted_forgetsThem() {
        assertThat(
                        run(
                                "9403,THREE_MEMBERS,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,SUSPEND:241:0,KUBECTL_SCHEDULE:7190:60000,SET_CLOCK:3251:20000,DATA_STORE_FROM_BACKUP:8573:0,RESTORE:1254:1000,DATA_STORE_FROM_BACKUP:8526:0,RESTORE:8145:20000,APPLY:6361:8000,FAULT:5272:60000,FAULT:1117:300,READ:4738:0"))
                .contains("remedy: restore a snapshot");
    }

    @Test
    @Tag("remedy")
    void strandedMember_whileAnotherClaimIsDeleted_isReplacedByHand() {
        assertThat(
                        run(
                                "3008505,THREE_MEMBERS,DELETE,NODE_FAULT:8548:8000,NODE_FAULT:9985:3000,KUBECTL_DELETE_CLAIM:1535:3000"))
                .contains("remedy: replace a stranded member");
    }

    @Test
    void onlyMember_thatLostItsVolume_isNamedInsteadOfTheReplicas() {
        assertThat(
                        run(
                                "3008808,ONE_MEMBER,RETAIN,KUBECTL_DELETE_TENANT:6124:60000,OLDER_OBJECT:8211:60000,KUBECTL_DELETE_CLAIM:3991:0,OLDER_OBJECT:871:60000"))
                .contains("no remedy: all volumes lost without a snapshot");
    }

    @Test
    void restore_ofARetainedTenantThatAsksForAMoveAndANewerVersion_usesItsOwnEtcd() {
        assertThat(
                        run(
                                "3009469,ONE_MEMBER,RETAIN,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,KUBECTL_APPLY:6362:3000,KUBECTL_DELETE_CLAIM:8370:300,TENANT_FROM_BACKUP:7126:1000,KUBECTL_FLEET:1009:0,DELETE_BY_PLAN:3779:3000,MOVE:7526:300"))
                .contains("remedy: retain instead", "remedy: restore a snapshot");
    }
}
