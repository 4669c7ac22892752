package io.hcp.core;

import io.hcp.api.ControlPlane;
import io.hcp.api.FleetUpgrade;
import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.spec.value.MaintenanceTimes;
import io.hcp.core.internal.spec.value.Waves;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Upgrades tenants in waves of growing size, for one call of {@link Upgrades#inWaves}. Not thread-safe. */
final class UpgradeWaves {
    /**
     * The longest wait for the upgrade of one tenant. It is only a safety limit, because each step of the upgrade has
     * its own, shorter timeout.
     */
    private static final Duration LONGEST = Duration.ofHours(12);

    /**
     * The longest sleep while waiting for a maintenance window. The tenants' windows are read again after each sleep,
     * because a user may have changed them.
     */
    private static final Duration LONGEST_SLEEP = Duration.ofHours(1);

    private static final Duration POLL = Duration.ofSeconds(15);
    private static final Logger LOG = LoggerFactory.getLogger(Upgrades.class);

    private final Engine engine;
    private final Upgrades upgrades;
    private final Upgrade upgrade;
    private final Time time;
    private final Map<String, TenantControlPlane> waiting = new LinkedHashMap<>();
    private final List<String> upgraded = new ArrayList<>();
    private final Map<String, String> blocked = new TreeMap<>();
    private final Map<String, String> failed = new TreeMap<>();

    UpgradeWaves(Engine engine, Upgrades upgrades, Upgrade upgrade) {
        this.engine = engine;
        this.upgrades = upgrades;
        this.upgrade = upgrade;
        this.time = engine.backend().time();
    }

    FleetUpgrade run(List<String> tenants) {
        List<String> interrupted = new ArrayList<>();
        for (String name : new LinkedHashSet<>(tenants)) {
            if (isInProgress(name)) {
                interrupted.add(name);
            } else {
                enqueue(name);
            }
        }
        interrupted.forEach(name -> await(name, Optional.empty()));
        int upgradedBefore = upgraded.size();
        while (!waiting.isEmpty() && failed.isEmpty()) {
            if (!wave(Waves.size(upgraded.size() - upgradedBefore))) {
                awaitWindow();
            }
        }
        return new FleetUpgrade(upgraded, blocked, failed, List.copyOf(waiting.keySet()));
    }

    private boolean isInProgress(String name) {
        return progress(name)
                .filter(progress -> !progress.remaining().isEmpty())
                .isPresent();
    }

    private Optional<TenantUpgrade.Progress> progress(String name) {
        return engine.get(name).flatMap(any -> upgrades.of(name).progress());
    }

    private void enqueue(String name) {
        Optional<TenantControlPlane> tenant = engine.get(name).map(ControlPlane::spec);
        if (tenant.filter(found -> found.kubernetesVersion().compareTo(upgrade.version()) < 0)
                .isPresent()) {
            waiting.put(name, tenant.get());
            return;
        }
        waiting.remove(name);
        tenant.ifPresentOrElse(any -> upgraded.add(name), () -> blocked.put(name, "the tenant does not exist"));
    }

    /**
     * Upgrades up to {@code size} tenants whose maintenance window is open, and waits for them. Returns whether any
     * upgrade was started. A tenant that fails the preflight checks does not count towards {@code size}.
     */
    private boolean wave(int size) {
        Map<String, Optional<Operation>> begun = new LinkedHashMap<>();
        for (TenantControlPlane tenant : List.copyOf(waiting.values())) {
            Instant now = time.instant();
            if (begun.size() < size && MaintenanceTimes.next(tenant, now).equals(now)) {
                waiting.remove(tenant.name());
                begin(tenant.name(), begun);
            }
        }
        begun.forEach(this::await);
        return !begun.isEmpty();
    }

    private void begin(String name, Map<String, Optional<Operation>> begun) {
        try {
            begun.put(name, Optional.of(upgrades.start(name, upgrade)));
        } catch (HcpException e) {
            rethrowIfInterrupted(e);
            if (isInProgress(name)) {
                begun.put(name, Optional.empty());
            } else {
                blocked.put(name, String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Waits until a tenant's upgrade has ended, and notes the outcome. If another process that reconciles the tenant
     * takes over the upgrade, this method keeps polling until the upgrade ends.
     */
    private void await(String name, Optional<Operation> begun) {
        Optional<Operation> work = begun;
        Optional<String> problem = Optional.empty();
        while (work.isPresent() || (problem.isEmpty() && isInProgress(name))) {
            try {
                var _ = work.orElseGet(() -> engine.reconcile(name)).await(LONGEST);
            } catch (HcpException e) {
                rethrowIfInterrupted(e);
                if (e.kind() == ErrorKind.LOCKED || e.kind() == ErrorKind.CANCELLED) {
                    time.pause(POLL);
                } else {
                    problem = Optional.of(String.valueOf(e.getMessage()));
                }
            }
            work = Optional.empty();
        }
        problem.or(() -> progress(name).flatMap(TenantUpgrade.Progress::problem))
                .ifPresentOrElse(text -> failed.put(name, text), () -> enqueue(name));
        LOG.info(
                "upgrade to {}: {} tenants are done, {} blocked, {} failed, {} waiting",
                upgrade.version(),
                upgraded.size(),
                blocked.size(),
                failed.size(),
                waiting.size());
    }

    private static void rethrowIfInterrupted(HcpException failure) {
        if (Thread.currentThread().isInterrupted()) {
            throw failure;
        }
    }

    private void awaitWindow() {
        Instant now = time.instant();
        waiting.values().stream()
                .map(tenant -> MaintenanceTimes.next(tenant, now))
                .min(Comparator.naturalOrder())
                .ifPresent(opening -> {
                    LOG.info("upgrade to {}: the next maintenance window opens at {}", upgrade.version(), opening);
                    time.pause(Time.min(Duration.between(now, opening), LONGEST_SLEEP));
                });
        List.copyOf(waiting.keySet()).forEach(this::enqueue);
    }
}
