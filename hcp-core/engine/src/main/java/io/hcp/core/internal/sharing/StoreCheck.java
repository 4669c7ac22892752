package io.hcp.core.internal.sharing;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.datastore.EtcdIsolationCheck;
import io.hcp.core.internal.datastore.EtcdSpace;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.time.Time;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to a datastore to check whether tenants can share it. */
public record StoreCheck(DataStores stores, DataStore store) {
    /**
     * The tenant id that is used to test logins. No real tenant has this id, so the login succeeds but has no
     * permissions.
     */
    private static final String NOBODY = "hcpprobe";

    /** The oldest PostgreSQL version that supports all the SQL that this library uses. */
    private static final int EARLIEST = 14;

    private static final Logger LOG = LoggerFactory.getLogger(StoreCheck.class);

    /**
     * Checks that tenants can share the datastore.
     *
     * @throws HcpException if a requirement is not met; the kind is that of the first such requirement
     */
    public void require() {
        if (StoreServer.isSql(store)) {
            requirePostgresql();
        } else {
            requireEtcd();
        }
    }

    /** Returns the {@code Ready} condition. If it is false, its message has the problem and the remedy. */
    Condition ready() {
        try {
            require();
            return shortage()
                    .map(text -> new Condition(Condition.READY, Status.TRUE, "NearlyFull", text))
                    .orElseGet(() -> new Condition(
                            Condition.READY, Status.TRUE, SharedStores.SERVING, "the datastore is ready for tenants"));
        } catch (HcpException e) {
            return SharedStores.unusable(e);
        }
    }

    /**
     * Compacts and defragments a full etcd. The etcd then accepts writes again, provided that its tenants have deleted
     * enough data.
     *
     * @param reported the current condition; returned if the etcd stays full
     * @return the resulting {@code Ready} condition
     */
    Condition relieve(Condition reported, Time time) {
        try (EtcdClient administrator = stores.connect(store)) {
            return EtcdSpace.relieve(administrator, endpoints(), time).full() ? reported : ready();
        } catch (HcpException e) {
            return new Condition(
                    reported.type(),
                    reported.status(),
                    reported.reason(),
                    reported.message() + ". Automatic defragmentation failed: " + e.getMessage());
        }
    }

    /**
     * Returns a warning if the datastore is a nearly full etcd. Always returns empty for PostgreSQL, which does not
     * report its free disk space.
     */
    private Optional<String> shortage() {
        if (StoreServer.isSql(store)) {
            return Optional.empty();
        }
        try (EtcdClient administrator = stores.connect(store)) {
            return EtcdIsolationCheck.shortage(administrator, endpoints());
        }
    }

    private List<URI> endpoints() {
        return stores.endpoints(store);
    }

    private void requirePostgresql() {
        List<Obstacle> blockers = new ArrayList<>();
        try (PostgresqlClient administrator = stores.database(store)) {
            PostgresqlClient.Server server = administrator.server();
            if (server.version() < EARLIEST) {
                blockers.add(blocker(
                        "runs unsupported PostgreSQL version " + server.version(),
                        "upgrade it to " + EARLIEST + " or a later version"));
            }
            if (!server.mayCreate()) {
                blockers.add(blocker(
                        "does not let the administrator create roles and databases",
                        "give that role CREATEROLE and CREATEDB"));
            }
            DatabaseLogin probeLogin = stores.login(store, NOBODY);
            administrator
                    .tryLogin(probeLogin.address(), probeLogin.password())
                    .map(this::loginRefused)
                    .ifPresent(blockers::add);
        }
        Blockers.requireNone(blockers);
    }

    private Obstacle loginRefused(String answer) {
        return StoreServer.hasPasswords(store)
                ? blocker(
                        "does not authenticate tenants by their passwords: " + answer,
                        "add \"hostssl all all all scram-sha-256\" to pg_hba.conf above any other matching line")
                : blocker(
                        "does not accept certificates signed by the CA in Secret \"%s\": %s"
                                .formatted(StoreServer.of(store).signer(), answer),
                        "add the Secret's tls.crt to the server's ssl_ca_file, add \"hostssl all all all cert\" to pg_hba.conf above any other matching line, and reload the server");
    }

    /**
     * Returns the datastore's conditions other than {@code Ready}. If the server is unreachable, its conditions are
     * omitted, because {@link #ready} reports the outage.
     */
    List<Condition> conditions(Instant now) {
        List<Condition> conditions = new ArrayList<>(stores.operatorConditions(store));
        try {
            conditions.addAll(StoreServer.isSql(store) ? postgresqlConditions(now) : etcdConditions());
        } catch (HcpException e) {
            LOG.debug("could not read the conditions of datastore {}: {}", store.name(), e.getMessage());
        }
        return conditions;
    }

    private List<Condition> postgresqlConditions(Instant now) {
        try (PostgresqlClient administrator = stores.database(store)) {
            return new PostgresqlConditions(store, administrator.server(), administrator.health()).at(now);
        }
    }

    private List<Condition> etcdConditions() {
        if (store.managedEtcd().isPresent()) {
            return List.of(); // Validation refuses a version whose members can diverge.
        }
        try (EtcdClient administrator = stores.connect(store)) {
            return EtcdIsolationCheck.divergence(administrator, endpoints()).stream()
                    .map(text -> new Condition("Isolated", Status.FALSE, "MembersCanDiverge", text))
                    .toList();
        }
    }

    private Obstacle blocker(String what, String remedy) {
        return new Obstacle(ErrorKind.BLOCKED, "datastore \"" + store.name() + "\" " + what, remedy);
    }

    private void requireEtcd() {
        List<Obstacle> blockers = new ArrayList<>();
        try (EtcdClient administrator = stores.connect(store)) {
            blockers.addAll(EtcdIsolationCheck.blockers(administrator, endpoints()));
            // Listing the users fails if the administrator lacks the permission to manage users.
            var _ = administrator.auth().users();
        }
        if (!acceptsTenants()) {
            blockers.add(new Obstacle(
                    ErrorKind.BLOCKED,
                    "datastore \"%s\" does not accept certificates signed by the CA in Secret \"%s\""
                            .formatted(store.name(), StoreServer.of(store).signer()),
                    "add the Secret's tls.crt to etcd's --trusted-ca-file, and restart the members"));
        }
        Blockers.requireNone(blockers);
    }

    /**
     * Returns whether etcd accepts a tenant's client certificate. The administrator has just connected successfully, so
     * a connection failure is taken to mean that etcd rejects the certificate.
     */
    private boolean acceptsTenants() {
        try (EtcdClient tenant = stores.connect(store, NOBODY)) {
            return !tenant.cluster().members().isEmpty();
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.PKI_DAMAGED) {
                throw e;
            }
            return false;
        }
    }
}
