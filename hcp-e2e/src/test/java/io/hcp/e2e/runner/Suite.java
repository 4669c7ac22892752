package io.hcp.e2e.runner;

import java.util.Arrays;
import java.util.Locale;

/** A package of scenarios that answer one question of users. */
enum Suite {
    SMOKE("Does the product work from installation to deletion?"),
    TENANT("Does a tenant run as specified, and is drift repaired?"),
    NODE_LOSS("What happens when a node or an etcd member is lost?"),
    ROLLOUTS("Do rollouts and upgrades interrupt clients?"),
    KEYS("Are certificates and keys replaced safely?"),
    WORKERS("Do worker nodes join, and does Konnectivity recover?"),
    ADDRESSES("Can many tenants share one address?"),
    SHARED_ETCD("How do tenants behave in a shared etcd?"),
    POSTGRESQL("How do tenants behave in PostgreSQL?"),
    MOVES("Can a tenant change its datastore?"),
    BACKUP("Can I get my data back?"),
    OPERATOR("Can I install, update and replace the operator?"),
    CRASHES("What happens when the process is killed during an operation?"),
    KAMAJI("Can I adopt tenants of Kamaji?"),
    CLUSTER_API("Can Cluster API manage tenants and their machines?"),
    EMBEDDING("Does the library work in my application?"),
    COST("How fast is it, and what does a tenant cost?"),
    NIGHTLY("Does it hold for long runs, large fleets and rare histories?");

    private final String question;

    Suite(String question) {
        this.question = question;
    }

    static Suite of(Class<?> scenario) {
        return Arrays.stream(values())
                .filter(suite ->
                        scenario.getName().startsWith("io.hcp.e2e." + suite.id().replace("-", "") + "."))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(scenario + " is not in the package of a suite"));
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String question() {
        return question;
    }
}
