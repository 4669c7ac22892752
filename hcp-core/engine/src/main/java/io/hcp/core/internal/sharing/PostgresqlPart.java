package io.hcp.core.internal.sharing;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.postgresql.PostgresqlAccess;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlPassword;
import io.hcp.core.internal.blueprint.DatabaseLogin;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A tenant's part of a PostgreSQL server: a database and a role, both named after the tenant id. */
record PostgresqlPart(DataStores stores, DataStore store, String tenantId) implements OwnerMarkedPart {
    private <T> T with(Function<PostgresqlClient, T> work) {
        try (PostgresqlClient server = stores.database(store)) {
            return work.apply(server);
        }
    }

    @Override
    public KeySpace space() {
        return KeySpace.DEDICATED;
    }

    @Override
    public <T, E extends Exception> T keys(Work<T, E> work) throws E {
        admitPassword();
        try (PostgresqlClient tenantClient = stores.database(store, tenantId)) {
            return work.with(new TenantKeys(tenantClient.keys(), space(), tenantClient::raise));
        }
    }

    /**
     * Creates the PostgreSQL role for the tenant's current password, if that role is missing. Passwords are derived
     * from the key of the datastore's signing CA. After that CA is replaced, the role is missing until the next
     * reconcile.
     */
    private void admitPassword() {
        password().ifPresent(login -> {
            try (PostgresqlClient server = stores.database(store)) {
                List<String> logins = server.access(tenantId).logins();
                if (!logins.isEmpty() && !logins.contains(login.role())) {
                    server.admit(tenantId, login);
                }
            }
        });
    }

    @Override
    public void requireConnectable() {
        var _ = with(server -> true);
    }

    @Override
    public StoreState observe() {
        return with(server -> {
            try {
                return state(server);
            } catch (HcpException e) {
                if (e.kind() != ErrorKind.BLOCKED) {
                    throw e;
                }
                throw new InvalidSpecException(
                        Problem.of("TenantIdTaken", "spec.tenantId", tenantId, "use another id: " + e.getMessage()));
            }
        });
    }

    private StoreState state(PostgresqlClient server) {
        PostgresqlAccess access = server.access(tenantId);
        Optional<DatabaseLogin> login = passwordLogin();
        String role = role(login.flatMap(DatabaseLogin::password));
        Optional<String> outdated = Optional.empty();
        if (!access.logins().contains(role)) {
            outdated = Optional.of("the tenant cannot yet log in as role " + role);
        } else if (login.filter(tenantLogin -> server.refuses(
                        tenantLogin.address(), tenantLogin.password().orElseThrow()))
                .isPresent()) {
            outdated = Optional.of("the server has a different password for role " + role);
        } else if (access.outdated()) {
            outdated = Optional.of("the tenant's table was created by an earlier version of this library");
        }
        List<String> former =
                access.logins().stream().filter(other -> !other.equals(role)).toList();
        return new StoreState(
                store.name(), access.part().admitted(), access.part().filled(), true, outdated, former);
    }

    /**
     * Returns the tenant's login if the datastore uses password authentication. Reads the Secret of the datastore's
     * signing CA, because the password is derived from the CA's key.
     */
    private Optional<DatabaseLogin> passwordLogin() {
        return StoreServer.hasPasswords(store) ? Optional.of(stores.login(store, tenantId)) : Optional.empty();
    }

    private Optional<PostgresqlPassword> password() {
        return passwordLogin().flatMap(DatabaseLogin::password);
    }

    /** Returns the role that the tenant should log in as. */
    private String role(Optional<PostgresqlPassword> password) {
        return password.map(PostgresqlPassword::role).orElse(tenantId);
    }

    @Override
    public String admit() {
        return with(server -> {
            password().ifPresentOrElse(login -> server.admit(tenantId, login), () -> server.admit(tenantId));
            return "role and database " + tenantId;
        });
    }

    @Override
    public String revokeFormerLogins() {
        return with(server -> {
            String role = role(password());
            server.revokeOthers(tenantId, role);
            return "only role " + role + " can log in";
        });
    }

    @Override
    public String exclude() {
        return with(server -> {
            server.exclude(tenantId);
            return "access revoked for " + tenantId;
        });
    }

    @Override
    public String wipe() {
        return with(server -> {
            server.remove(tenantId);
            return "no database or role " + tenantId + " is left";
        });
    }

    @Override
    public boolean keepsNotes() {
        return with(PostgresqlClient::notesOwners);
    }

    @Override
    public Optional<String> note() {
        return with(server -> server.owner(tenantId));
    }

    @Override
    public void note(String owner) {
        var _ = with(server -> {
            server.noteOwner(tenantId, owner);
            return true;
        });
    }

    @Override
    public String howToNote(String owner) {
        return ("run CREATE SCHEMA IF NOT EXISTS hcp; COMMENT ON SCHEMA hcp IS '%s' in database %s as the"
                        + " administrator of that server")
                .formatted(owner, tenantId);
    }
}
