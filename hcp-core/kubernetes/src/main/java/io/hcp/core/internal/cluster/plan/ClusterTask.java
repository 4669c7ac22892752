package io.hcp.core.internal.cluster.plan;

import io.hcp.api.model.Component;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.plan.Task;
import java.time.Duration;
import java.util.Optional;

/** What a step with objects of an under cluster does. */
public enum ClusterTask implements Task {
    /** Store the description, and what is kept beside it. */
    RECORD(StepTitles.RECORD, 100),
    /** Store that the tenant is rendered by newer rules from now on. */
    ADOPT_RULES("adopt newer rules", 100),
    /** Create the Secrets of authorities and of the service accounts' key. */
    CREATE_AUTHORITIES("create authorities", 300),
    /** Create the Secret of the key with which objects are encrypted from now on. */
    CREATE_KEY(StepTitles.CREATE_KEY, 100),
    /** Apply the Service, and wait for the address. */
    EXPOSE("expose", 1_000),
    /** Issue certificates, and apply the Secrets that pods mount. */
    ISSUE("issue certificates", 500),
    /** Let the tenant into the datastore that it shares, and into nothing but its part. */
    ADMIT(StepTitles.ADMIT, 300),
    /** Apply the objects of etcd, which is not there. */
    START_DATASTORE("start datastore", 300),
    /** Exchange the members of etcd one by one. */
    ROLL_DATASTORE("roll datastore", 15_000),
    /** Apply the objects of the control plane, which is not there. */
    START_CONTROL_PLANE("start control plane", 300),
    /** Exchange the replicas for some that can read what is to be encrypted with another key. */
    SHARE_KEY("share encryption key", 20_000),
    /** Exchange the replicas of the control plane one by one. */
    ROLL_CONTROL_PLANE("roll control plane", 300),
    /** Apply objects that somebody has changed or deleted, whose pods stay. */
    REPAIR("repair objects", 300),
    /** Wait until every replica serves what it should. */
    AWAIT_ROLLOUT("await rollout", 20_000),
    /** Bind the first roles in the tenant, and tell it its own address. */
    BOOTSTRAP(StepTitles.BOOTSTRAP, 500),
    /** Tell the tenant its own address, which may have changed. */
    PUBLISH("publish endpoint", 200),
    /** Keep the tenant from creating objects since it stores too much, or not any more. */
    ENFORCE_QUOTA("enforce quota", 200),
    /** Wait until the control plane is ready. */
    AWAIT_READY(StepTitles.AWAIT_READY, 3_000),
    /** Apply the manifests that the description names. */
    APPLY_MANIFESTS("apply manifests", 2_000),
    /** Record the rotation that the tenant's policy asks for. */
    BEGIN_ROTATION("begin rotation", 100),
    /** Create the new keys, and replace the pods by some that trust both. */
    DISTRIBUTE_TRUST("distribute new trust", 120_000),
    /** Ask every replica, and read what pods read. */
    CHECK_TRUST("check trust", 20_000),
    /** Sign and encrypt with the keys that are to stay. */
    SWITCH_KEYS("issue with new keys", 120_000),
    /** Give nodes the authorities, a new certificate, and new tokens. */
    UPDATE_NODES("update nodes", 120_000),
    /** Wait for the end of the overlap, and stop if a node or a token still depends on the old keys. */
    FIND_USERS("find users of old keys", 1_000),
    /** Write all encrypted objects again. */
    RE_ENCRYPT("re-encrypt objects", 10_000),
    /** Replace the pods by some that have no old keys. */
    WITHDRAW_KEYS("withdraw old keys", 120_000),
    /** Ask every replica, and take the old authority from the nodes. */
    CHECK_WITHDRAWAL("check withdrawal", 30_000),
    /** Pull the images of all versions of an upgrade, with a pod as large as a replica. */
    TRY_UPGRADE("try images and room", 10_000),
    /** Replace the replicas one by one, checking each; then etcd and the add-ons. */
    UPGRADE("upgrade to", 120_000),
    /** Have Kamaji leave the tenant alone, and copy its objects. */
    PAUSE_KAMAJI("pause Kamaji", 200),
    /** Make Kamaji's authorities and service-account key the tenant's. */
    ADOPT_KEYS("adopt keys", 300),
    /** Make the tenant the owner of Kamaji's key prefix in etcd. */
    ADOPT_DATA("adopt data", 300),
    /** Delete Kamaji's Deployment, and leave its pods. */
    ORPHAN_DEPLOYMENT("orphan Kamaji's Deployment", 1_000),
    /** Copy the objects in the tenant that are about to be written. */
    SAVE_ADDONS("save add-ons", 1_000),
    /** Make Kamaji's Service the tenant's. */
    SWITCH_SERVICE("switch Service", 300),
    /** Delete Kamaji's pods once the Service leads past them. */
    STOP_KAMAJI_PODS("stop Kamaji's pods", 14_000),
    /** Record that the adoption waits for its confirmation. */
    MARK_ADOPTED("mark adopted", 100),
    /** Record that the tenant goes back to Kamaji. */
    MARK_RETURNING("mark hand-back", 200),
    /** Create Kamaji's Deployment again, and wait for its pods. */
    START_KAMAJI_PODS("start Kamaji's pods", 30_000),
    /** Make the Service Kamaji's again. */
    RESTORE_SERVICE("restore Service", 10_000),
    /** Make the objects in the tenant what they were under Kamaji. */
    RESTORE_ADDONS("restore add-ons", 1_000),
    /** Let Kamaji go on with the tenant. */
    RESUME_KAMAJI("resume Kamaji", 200),
    /** Delete Kamaji's objects without its finalizers, which would delete the data. */
    REMOVE_KAMAJI("remove Kamaji's objects", 1_000),
    /** Delete the tenant's own object, which its finalizer keeps. */
    MARK_DELETING(StepTitles.MARK_DELETING, 100),
    /** Delete the pods of the control plane. */
    STOP_CONTROL_PLANE("stop control plane", 30_000),
    /** Have a last snapshot taken of all that the tenant has stored. */
    SNAPSHOT(StepTitles.SNAPSHOT, 10_000),
    /** Delete the pods of etcd. */
    STOP_DATASTORE("stop datastore", 5_000),
    /** Let nobody into the tenant's part of the datastore that it shares. */
    EXCLUDE(StepTitles.EXCLUDE, 100),
    /** Remove the tenant's part of the datastore that it shares. */
    WIPE(StepTitles.WIPE, 1_000),
    /** Revoke the logins to the shared datastore that were replaced. */
    REVOKE_LOGINS(StepTitles.REVOKE_LOGINS, 15_000),
    /** Read all of a snapshot once, before anything is replaced. */
    VERIFY(StepTitles.VERIFY, 1_000),
    /** Store that the tenant is being restored. */
    MARK_RESTORING("mark restore", 100),
    /** Create the Secrets of authorities and keys as a snapshot has them. */
    TAKE_OVER(StepTitles.TAKE_OVER, 300),
    /** Delete the pods and the volumes of etcd. */
    CLEAR_DATASTORE("clear datastore", 10_000),
    /** Have members of etcd give free space back one by one, and take writes again. */
    RECLAIM_SPACE(StepTitles.RECLAIM_SPACE, 5_000),
    /** Start an empty etcd whose revisions begin higher up. */
    SEED_DATASTORE("start empty datastore", 20_000),
    /** Replace what the tenant has stored with what a snapshot has. */
    RESTORE(StepTitles.RESTORE, 5_000),
    /** Have members of etcd that lost their volume copy the data from the others. */
    REPLACE_MEMBERS("replace members", 20_000),
    /** Have more members of etcd copy the data from those that are there. */
    ADD_MEMBERS("add members", 40_000),
    /** Have etcd go on with the data of one member, and the others copy it. */
    RECOVER_DATASTORE("recover datastore", 60_000),
    /** Delete everything else, the tenant's own object last. */
    REMOVE("remove objects", 2_000),
    /** Delete everything else but what the tenant can be brought back from. */
    RETAIN(StepTitles.RETAIN, 2_000);

    private final String title;
    private final Duration typical;

    ClusterTask(String title, int typicalMillis) {
        this.title = title;
        this.typical = Duration.ofMillis(typicalMillis);
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public Duration typical(Optional<Component> component) {
        return typical;
    }

    Duration typical() {
        return typical;
    }
}
