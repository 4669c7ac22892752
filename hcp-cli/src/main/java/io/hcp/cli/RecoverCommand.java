package io.hcp.cli;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.RecoveredTenant;
import io.hcp.core.RecoveredTenant.Outcome;
import io.hcp.core.TenantRecovery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = "Restore the tenants of a namespace that are in a bucket, but not in the cluster.")
final class RecoverCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Names of the tenants. Default: all.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private IdentityOption identity = new IdentityOption();

    @Mixin
    private StorageOptions storage = new StorageOptions();

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Ignore later snapshots and deletions, such as after 2026-12-19T09:41:00Z.")
    private Optional<Instant> before = Optional.empty();

    @Option(names = "--new-addresses", description = "Also assign new addresses to tenants without a host name.")
    private boolean newAddresses;

    @Option(names = "--dry-run", description = "Only show the tenants.")
    private boolean dryRun;

    RecoverCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        String key = identity.read(session.terminal());
        List<RecoveredTenant> tenants = new ArrayList<>();
        storage.with(
                session,
                directory -> {
                    throw new HcpException(
                            ErrorKind.UNSUPPORTED,
                            "a directory does not record which tenants were deleted",
                            "use --bucket, or restore each tenant with hcp snapshot restore");
                },
                bucket -> tenants.addAll(recover(bucket.recovery(key).only(names))));
        if (tenants.isEmpty()) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    "the bucket has no snapshots of namespace " + session.namespace(),
                    "check --namespace, and pass the operator's --bucket without a namespace at its end");
        }
        return tenants.stream().anyMatch(tenant -> tenant.outcome() == Outcome.FAILED) ? 1 : 0;
    }

    private List<RecoveredTenant> recover(TenantRecovery recovery) {
        before.ifPresent(recovery::before);
        if (newAddresses) {
            recovery.newAddresses();
        }
        if (!dryRun) {
            return session.within(
                    () -> recovery.progress(session.terminal().out()::println).run(session.hcp()));
        }
        List<RecoveredTenant> planned = recovery.plan();
        planned.forEach(session.terminal().out()::println);
        return planned;
    }
}
