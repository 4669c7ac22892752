package io.hcp.testbed.simulation;

import static io.hcp.testbed.simulation.FoundDefectsTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests: histories in which an older copy of a request or of a workload exposed a defect. */
@Tag("data-safety")
class FoundOlderObjectsTest {
    @Test
    @Tag("remedy")
    void completedRestore_runningInABackupWhileALaterRestoreIsUnfinished_doesNotRunAgain() {
        assertThat(
                        run(
                                "7,SHARED,DELETE,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:0:60000,RESTORE:0:1000,FAULT:20:0,OLDER_OBJECT:1035:60000"))
                .contains("TenantOperation request-2 (Running, started)", "remedy: restore a snapshot");
    }

    @Test
    void unfinishedRestore_pendingInABackup_runsAsANewRequest() {
        assertThat(
                        run(
                                "1400103,POSTGRESQL,RETAIN,KUBECTL_SNAPSHOT:0:8000,TENANT_FROM_BACKUP:3210:60000,KUBECTL_RESTORE:6220:3000,CHANGE_FEATURE:136:1000,OLDER_COPY:8938:3000,OLDER_OBJECT:6380:300"))
                .contains("EVERYTHING from backup 0", "RECREATE TenantOperation request-2 from backup 0");
    }

    @Test
    void statefulSet_updatedToItsTemplateDuringARestore_isCreatedAgain() {
        assertThat(
                        run(
                                "1400412,ONE_MEMBER,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,SUSPEND:9557:300,APPLY:6380:8000,FAULT:1140:1000,CREATE:2604:0,KUBECTL_DELETE_OBJECT:910:300,KUBECTL_RESTORE:8029:300,CREATE:2801:8000,CREATE:4816:60000,REQUESTS_FROM_BACKUP:4109:0,APPLY:7524:1000,SNAPSHOT:3682:0,OLDER_OBJECT:4916:1000,APPLY:2358:8000,OLDER_OBJECT:6981:60000,FAULT:4809:300"))
                .contains("UPDATE StatefulSet acme-etcd from backup 3")
                .doesNotContain("remedy");
    }

    @Test
    void statefulSet_recreatedWithItsTemplateDuringARestore_isCreatedAgain() {
        assertThat(
                        run(
                                "1400398,ONE_MEMBER,SNAPSHOT,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,SNAPSHOT:706:3000,KUBECTL_CREDENTIAL:5888:20000,UPGRADE:7473:8000,RECONCILE:9213:3000,KUBECTL_CREDENTIAL:3644:20000,REQUESTS_FROM_BACKUP:8653:1000,CHANGE_FEATURE:1885:20000,ADOPTION:2451:3000,KUBECTL_RESTORE:1575:60000,CHANGE_FEATURE:656:0,OLDER_OBJECT:5280:60000,TENANT_FROM_BACKUP:6202:3000,OLDER_OBJECT:9898:8000,KUBECTL_CREDENTIAL:4397:20000"))
                .contains("RECREATE StatefulSet acme-etcd from backup 1");
    }

    @Test
    void deployment_fromTheMiddleOfAnUpgrade_doesNotHoldLaterRollouts() {
        assertThat(
                        run(
                                "1500475,PASSWORDS,DELETE,KUBECTL_SNAPSHOT:0:8000,BREAK_RELEASE:6334:1000,RECONCILE:7925:3000,CHANGE_FEATURE:8626:20000,SUSPEND:2829:0,KUBECTL_APPLY:1387:300,RESTORE:7534:3000,BREAK_RELEASE:2573:0,KUBECTL_APPLY:7753:300,KUBECTL_APPLY:6503:20000,CHANGE_FEATURE:8759:20000,SUSPEND:3056:8000,OLDER_OBJECT:9057:0,CANCEL:595:8000,OLDER_OBJECT:9433:1000,ENCRYPT:378:0"))
                .contains("KUBECTL_APPLY upgrade", "RECREATE Deployment acme from backup 4");
    }

    @Test
    void deployment_fromBeforeEncryption_isReplacedByReplicasThatEncrypt() {
        assertThat(run("1,SHARED,DELETE,ENCRYPT:0:60000,OLDER_OBJECT:3300:20000"))
                .contains("RECREATE Deployment acme from backup 0");
    }

    @Test
    void deployment_fromBeforeEncryptionOfARetainedTenant_isReplacedByReplicasThatEncrypt() {
        assertThat(
                        run(
                                "1500390,PASSWORDS,SNAPSHOT,KUBECTL_APPLY:5226:3000,DELETE:6486:1000,SNAPSHOT:9002:8000,CHANGE_FEATURE:191:8000,DELETE:8552:60000,OLDER_OBJECT:9894:8000"))
                .contains("aesgcm", "RECREATE Deployment acme from backup 0");
    }

    @Test
    void deploymentAndSecrets_fromBeforeEncryption_areReplacedByReplicasThatEncrypt() {
        assertThat(run("2,SHARED,DELETE,ENCRYPT:0:60000,OLDER_COPY:11760:0,OLDER_OBJECT:220:20000"))
                .contains("ALL_SECRETS from backup 0", "UPDATE Deployment acme from backup 0");
    }

    @Test
    @Tag("remedy")
    void statefulSet_withItsTemplateDuringARestoreOnAnEmptyVolume_startsNoEmptyEtcd() {
        assertThat(
                        run(
                                "8000512,ONE_MEMBER,DELETE,KUBECTL_SNAPSHOT:0:8000,RESTORE:3907:0,INSPECT:5236:8000,KUBECTL_DELETE_CLAIM:7592:0,OLDER_OBJECT:7828:0"))
                .contains("RECREATE StatefulSet acme-etcd from backup 1", "remedy: restore a snapshot");
    }

    @Test
    void deployment_recreatedDuringADeletion_isDeletedAgain() {
        assertThat(run("8000293,THREE_MEMBERS,DELETE,APPLY:1445:1000,DELETE_BY_PLAN:5207:300,OLDER_OBJECT:6961:60000"))
                .contains("DELETE_BY_PLAN", "RECREATE Deployment acme from backup 0");
    }

    @Test
    void unfinishedRestore_updatedToItsPendingCopyDuringADeletion_runsAsANewRequest() {
        assertThat(
                        run(
                                "8000958,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:8445:8000,KUBECTL_DELETE_TENANT:1165:1000,OLDER_OBJECT:4734:300"))
                .contains("KUBECTL_DELETE_TENANT", "UPDATE TenantOperation request-2 from backup 0");
    }

    @Test
    void statefulSet_recreatedWithItsTemplateDuringARestoreJustBeforeAnApply_isCreatedAgain() {
        assertThat(
                        run(
                                "8003422,ONE_MEMBER,RETAIN,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:7139:60000,CHANGE_FEATURE:2418:3000,FAULT:7568:300,OLDER_OBJECT:6499:8000,KUBECTL_APPLY:5508:300,OLDER_OBJECT:2200:20000"))
                .contains("RECREATE StatefulSet acme-etcd from backup 1");
    }

    @Test
    void deployment_revertedWhileAKeyIsShared_getsTheKeyBeforeAnyReplicaEncrypts() {
        assertThat(
                        run(
                                "1602078,PASSWORDS,DELETE,LOSE_VOLUME:446:1000,REPLACE_SIGNER:8183:1000,KUBECTL_SNAPSHOT:2765:3000,KUBECTL_SNAPSHOT:8033:3000,RESTART_CONTAINER:7401:1000,CHANGE_FEATURE:7250:3000,OLDER_OBJECT:9404:300,CHANGE_FEATURE:456:8000"))
                .contains("CHANGE_FEATURE kms", "UPDATE Deployment acme");
    }

    @Test
    @Tag("remedy")
    void retainedTenant_claimDeletedBeforeItIsBack_isRestored() {
        assertThat(
                        run(
                                "2200364,ONE_MEMBER,RETAIN,KUBECTL_DELETE_TENANT:3527:0,KUBECTL_APPLY:7328:3000,OLDER_OBJECT:2691:3000,KUBECTL_DELETE_CLAIM:8050:20000"))
                .contains("StatefulSet acme-etcd from backup", "remedy: restore a snapshot");
    }

    @Test
    @Tag("remedy")
    void finalSnapshot_orphanedMemberHoldsTheDeletedClaim_isTakenFromThatMember() {
        assertThat(
                        run(
                                "2300256,ONE_MEMBER,SNAPSHOT,KUBECTL_DELETE_TENANT:3731:0,APPLY:327:3000,CONTROL_ROTATION:6839:3000,REPLACE_SIGNER:6932:300,DATA_STORE_FROM_BACKUP:2356:1000,KUBECTL_APPLY:1579:20000,KUBECTL_DELETE_CLAIM:9779:20000,KUBECTL_DELETE_OBJECT:9559:0,ADOPTION:7880:8000,REPLACE_SIGNER:5616:300,KUBECTL_DELETE_OBJECT:395:1000,DELETE:1946:3000"))
                .contains("StatefulSet acme-etcd")
                .doesNotContain("remedy: retain instead");
    }

    @Test
    void finalSnapshot_unfinishedTenantAndOlderDataStore_isTakenWithoutARemedy() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3001028,PASSWORDS,DELETE,KUBECTL_SNAPSHOT:0:8000,KUBECTL_DELETE_TENANT:3088:20000,REPLACE_SIGNER:4615:3000,CHANGE_FEATURE:6436:3000,KUBECTL_APPLY:9799:300,FAULT:3948:300,KUBECTL_DELETE_DATA_STORE:138:0,KUBECTL_APPLY:1170:3000,KUBECTL_EDIT_OBJECT:3627:0,RESTORE:1681:1000,KUBECTL_DELETE_TENANT:6143:0,RESTORE:8701:0,OLDER_OBJECT:3048:1000,KUBECTL_APPLY:4929:8000,OLDER_OBJECT:8857:1000,FAULT:8765:20000"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).noneMatch(line -> line.contains("remedy: delete the final snapshot"));
    }

    @Test
    void upgrade_copiesOfAnUnconfirmedAdoptionAreLost_skipsNoStage() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3002049,ADOPTED,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,FAULT:741:0,KUBECTL_RESTORE:9398:3000,KUBECTL_SNAPSHOT:4452:300,KUBECTL_DELETE_OBJECT:8679:1000,KUBECTL_DELETE_REQUEST:2116:8000,FAULT:6501:3000,CHANGE_FEATURE:2654:1000,LOSE_VOLUME:234:8000,FAULT:7704:60000,APPLY:6976:60000,CHANGE_FEATURE:3265:300,OLDER_OBJECT:4868:8000,SNAPSHOT:3176:3000,OLDER_OBJECT:3322:3000,KUBECTL_EDIT_OBJECT:2436:3000,KUBECTL_FLEET:7833:0,CHANGE_FEATURE:8980:20000,KUBECTL_FLEET:7685:300,LOSE_IMAGES:4543:3000"));

        assertThat(result.violation()).isEmpty();
    }

    @Test
    @Tag("remedy")
    void restore_retainedTenantWithoutVolumesReturnsWithAMove_succeeds() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3003040,ONE_MEMBER,SNAPSHOT,ENCRYPT:0:20000,OLDER_COPY:8163:3000,BUCKET:6378:60000,APPLY:3531:8000,FAULT:5234:3000,TENANT_FROM_BACKUP:5008:0,LOSE_VOLUME:4936:20000,OLDER_COPY:4158:0,KUBECTL_CREDENTIAL:9430:3000,CONTROL_ROTATION:8481:3000,OLDER_COPY:6623:3000,KUBECTL_DELETE_TENANT:3032:1000,NODE_FAULT:3619:20000,OLDER_COPY:8014:8000,NODE_FAULT:8783:8000,TENANT_FROM_BACKUP:1994:60000,NODE_FAULT:805:60000,CHANGE_FEATURE:2361:300,SUSPEND:3759:0,MOVE:1869:8000,KUBECTL_APPLY:9377:8000,LOSE_IMAGES:7023:60000,MOVE:8245:3000,ENCRYPT:7241:3000,ROTATE:7808:180000,MOVE:1951:300,APPLY:155:0,SNAPSHOT:6565:300"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).anyMatch(line -> line.contains("remedy: restore a snapshot"));
    }

    @Test
    @Tag("remedy")
    void move_blockedAndPostponedForManifests_reportsItsBlockerAgain() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3004058,SHARED,RETAIN,ENCRYPT:4:20000,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,FAULT:6976:8000,RESTORE:685:8000,ROTATE:435:180000,ADOPTION:2884:300,ROTATE:8204:180000,ROTATE:2449:20000,ENCRYPT:5354:20000,APPLY:3391:0,DELETE_BY_PLAN:52:8000,KUBECTL_FLEET:5921:3000,ROTATE:1499:180000,KUBECTL_FLEET:9564:20000,CHANGE_FEATURE:6554:0,ENTER_MANAGED_ETCD:1089:41000,ENTER_MANAGED_ETCD:4201:3000,MANAGED_ETCD_FAULT:2933:300,FAULT:5828:60000,MANAGED_ETCD_FAULT:6651:300,FAULT:4188:8000,MANAGED_ETCD_FAULT:3125:20000,MOVE:1817:1000,MANAGED_ETCD_FAULT:979:20000,CHANGE_FEATURE:3932:3000"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).anyMatch(line -> line.contains("remedy: stay in managed"));
    }

    @Test
    @Tag("remedy")
    void retainedTenant_returnsWithAnotherDataStore_isToldToCreateItAgain() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3005023,POSTGRESQL,RETAIN,CHANGE_FEATURE:3357:60000,KUBECTL_FOREIGN_SECRET:7827:0,KUBECTL_SCHEDULE:1210:3000,FAULT:4918:0,FAULT:9710:3000,CHANGE_FEATURE:9285:0,ADOPTION:8676:0,FAULT:6704:1000,CHANGE_FEATURE:614:300,APPLY:3915:8000,DELETE_BY_PLAN:9498:300,DELETE_BY_PLAN:6358:1000,OLDER_OBJECT:3241:20000,FAULT:1051:0,OLDER_OBJECT:533:1000,INSPECT:3406:3000,UPDATE:4804:8000,FAULT:6491:8000,UPDATE:3587:3000,UPDATE:5669:20000,KUBECTL_DELETE_REQUEST:1991:60000,UPDATE:1391:20000,RECONCILE:3557:0,MOVE:8485:0,DELETE_BY_PLAN:3302:3000,FAULT:5148:20000,MOVE:2547:20000,APPLY:4748:0,CHANGE_DATA_STORE:8550:3000,MOVE:345:3000,KUBECTL_DELETE_REQUEST:7083:300,APPLY:3987:300,ENTER_MANAGED_ETCD:7427:40000,ENTER_MANAGED_ETCD:8000:1000,MANAGED_ETCD_FAULT:1143:0,KUBECTL_FOREIGN_SECRET:7635:3000,MANAGED_ETCD_FAULT:1056:8000,FAULT:1247:20000,MANAGED_ETCD_FAULT:5849:3000,MOVE:4184:60000,MANAGED_ETCD_FAULT:2093:8000,DELETE_BY_PLAN:2762:300"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).anyMatch(line -> line.contains("remedy: create the tenant again in store"));
    }

    @Test
    void switchToKms_bothCopiesOfTheConfigAreLostInTheFirstRollout_keepsTheOldKeyForWrites() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3006070,THREE_MEMBERS,DELETE,ENCRYPT:0:20000,KUBECTL_SNAPSHOT:0:8000,KUBECTL_DELETE_OBJECT:9794:0,ROTATE:3133:180000,TENANT_FROM_BACKUP:6210:0,FAULT:3244:3000,KUBECTL_DELETE_OBJECT:5128:20000,KUBECTL_EDIT_OBJECT:9156:0,CHANGE_FEATURE:9717:0,KUBECTL_DELETE_OBJECT:2964:0,RECONCILE:6889:1000,RESTART_CONTAINER:4549:8000,NODE_FAULT:1610:60000,APPLY:9264:3000,NODE_FAULT:7498:60000,CANCEL:9214:0,NODE_FAULT:5619:300,KUBECTL_EDIT_OBJECT:6538:300,KUBECTL_DELETE_CLAIM:1908:300,MOVE:4929:0,FAULT:7643:60000,RESTORE:4591:1000,MOVE:8531:60000,APPLY:261:20000,FAULT:9932:0,MOVE:6328:0,RESTORE:1529:0,KUBECTL_CREDENTIAL:175:0"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).anyMatch(line -> line.contains("KUBECTL_EDIT_OBJECT Secret acme-apiserver"));
    }

    @Test
    @Tag("remedy")
    void newTenant_invalidAndWithALeftoverSource_canChangeItsDataStore() {
        Simulation.Result result = Simulation.run(
                History.parse(
                        "3007008,THREE_MEMBERS,DELETE,REPLACE_SIGNER:9433:0,KUBECTL_DELETE_CLAIM:6796:1000,KUBECTL_DELETE_TENANT:213:1000,FAULT:9881:8000,CHANGE_FEATURE:9223:60000,CHANGE_FEATURE:2916:0,KUBECTL_EDIT_OBJECT:2591:20000,KUBECTL_DELETE_CLAIM:4253:0,FAULT:3172:8000,CANCEL:5257:0,LOSE_IMAGES:6:300,RECONCILE:5375:300,OLDER_OBJECT:3542:3000,CHANGE_FEATURE:2509:0,OLDER_OBJECT:7506:1000,FAULT:1662:3000,ENTER_MANAGED_ETCD:2661:48000,ENTER_MANAGED_ETCD:9293:3000,MANAGED_ETCD_FAULT:8061:60000,KUBECTL_DELETE_TENANT:8814:60000,MANAGED_ETCD_FAULT:3047:8000,KUBECTL_INVALID_EDIT:4208:60000,MANAGED_ETCD_FAULT:5108:300,MOVE:2466:3000,MANAGED_ETCD_FAULT:263:60000,CHANGE_FEATURE:9517:300"));

        assertThat(result.violation()).isEmpty();
        assertThat(result.story()).anyMatch(line -> line.contains("KUBECTL_INVALID_EDIT"));
    }

    @Test
    void olderStatefulSet_replacesTheOneThatADeletionStarted_isRecreated() {
        assertThat(run("1,ONE_MEMBER,SNAPSHOT,KUBECTL_DELETE_TENANT:3:3000,OLDER_OBJECT:36:0"))
                .contains("Foreground", "StatefulSet acme-etcd from backup 0");
    }

    @Test
    void finalSnapshot_failedBecauseOfOlderKeys_endsAfterTheSecretIsRestored() {
        assertThat(
                        run(
                                "355608768,POSTGRESQL,DELETE,ROTATE:8069:180000,OLDER_COPY:3919:0,KUBECTL_DELETE_TENANT:5563:0,KUBECTL_APPLY:7406:300"))
                .contains("remedy: restore Secrets");
    }

    @Test
    void finalSnapshot_statefulSetHasTheTemplateOfARestore_isTaken() {
        assertThat(
                        run(
                                "-2008799783,THREE_MEMBERS,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:8549:60000,OLDER_OBJECT:2533:0,KUBECTL_DELETE_TENANT:5563:0"))
                .contains("RECREATE StatefulSet acme-etcd from backup 1")
                .doesNotContain("remedy");
    }

    @Test
    void recovery_statefulSetHasTheTemplateOfARestore_converges() {
        assertThat(
                        run(
                                "-2008799783,THREE_MEMBERS,SNAPSHOT,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:8549:60000,LOSE_VOLUME:2832:300,BREAK_RELEASE:3723:60000,OLDER_OBJECT:2533:3000,LOSE_VOLUME:2396:300"))
                .contains("RECREATE StatefulSet acme-etcd from backup 1", "remedy: recover from a member");
    }

    @Test
    void completedRestore_unstartedCopyReturnsAsItsTenantIsDeleted_isANewRequest() {
        assertThat(
                        run(
                                "1480647971,THREE_MEMBERS,DELETE,KUBECTL_SNAPSHOT:0:8000,KUBECTL_RESTORE:20:300,FAULT:7432:20000,FAULT:8161:8000,OLDER_OBJECT:9008:0,KUBECTL_DELETE_TENANT:7903:8000"))
                .contains("RECREATE TenantOperation request-2", "KUBECTL_DELETE_TENANT");
    }
}
