package io.hcp.core.internal.spec.rules.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Component;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.catalog.Flag;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.spec.rules.FileRules;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails if the release catalog gains a flag or a minor version that the rules were not reviewed for. */
class InputsFlagReviewTest {
    /** The types whose values {@link FlagValues} checks completely. All others take text. */
    private static final Pattern PLAIN_TYPE = Pattern.compile("bool|duration|u?int\\d*|float\\d*|Level");

    private static final Pattern PATH = Pattern.compile(".*(?:file|path|-dir\\b|config|manifest|socket).*");

    /** The flags that {@link FlagDependencies} or a class of their own checks. */
    private static final Pattern WITH_OWN_RULE = Pattern.compile(
            "controllers|runtime-config|show-hidden-metrics-for-version|log-(?:json|text)-info-buffer-size");

    /** The flags that accept any text, each with the reason why that is harmless. */
    private static final Map<String, String> HARMLESS = Map.of(
            "api-audiences", "new tokens get these audiences",
            "authorization-always-allow-paths", "ClusterRules refuses it where probes depend on it",
            "cloud-config", "no component reads the file",
            "disabled-metrics", "unknown names are ignored",
            "external-cloud-volume-plugin", "has no effect",
            "external-hostname", "appears only in generated URLs",
            "flex-volume-plugin-dir", "a missing directory is only logged");

    private static Stream<Flag> settableFlags() {
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        return catalog.minors().stream()
                .map(minor ->
                        catalog.find(KubernetesVersion.parse(minor + ".0")).orElseThrow())
                .flatMap(release -> Stream.of(
                                Component.KUBE_APISERVER, Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_SCHEDULER)
                        .flatMap(component -> release.flags(component).values().stream()
                                .filter(flag -> ManagedFlags.remedy(component, flag.name())
                                        .isEmpty())));
    }

    private static Stream<String> unreviewedTextFlags() {
        return settableFlags()
                .filter(flag -> !PLAIN_TYPE.matcher(flag.type()).matches())
                .map(Flag::name)
                .filter(name -> !HARMLESS.containsKey(name)
                        && !WITH_OWN_RULE.matcher(name).matches())
                .filter(name -> !FileRules.READ.contains(name) && !name.equals(FileRules.SOCKET))
                .distinct();
    }

    @Test
    void catalog_flagThatNamesAPath_isCheckedAgainstTheMounts() {
        assertThat(unreviewedTextFlags().filter(PATH.asMatchPredicate()))
                .as("add these flags to FileRules or ManagedFlags, or to HARMLESS with the reason")
                .isEmpty();
    }

    @Test
    void catalog_flagThatTakesText_hasARule() {
        assertThat(unreviewedTextFlags().filter(name -> !FlagLimits.covers(name)))
                .as("add these flags to FlagLimits or ManagedFlags, or to HARMLESS with the reason")
                .isEmpty();
    }

    @Test
    void catalog_switchThatIsNew_isReviewed() {
        assertThat(settableFlags()
                        .filter(flag -> flag.type().equals(Flag.BOOL))
                        .map(Flag::name)
                        .filter(name -> name.matches("(?:enable|disable|allow)-.*|.*auth.*"))
                        .distinct())
                .as("if a new switch can break joining or an add-on, add it to JoinCheck or FlagDependencies")
                .containsExactlyInAnyOrder("""
                        allow-privileged anonymous-auth authentication-skip-lookup authentication-tolerate-lookup-failure
                        disable-attach-detach-reconcile-sync disable-force-detach-on-timeout disable-http2-serving
                        enable-aggregator-routing enable-bootstrap-token-auth enable-dynamic-provisioning
                        enable-garbage-collector enable-hostpath-provisioner enable-leader-migration enable-logs-handler
                        enable-priority-and-fairness""".split("\\s+", -1));
    }

    @Test
    void reviewedNames_all_areInTheCatalog() {
        assertThat(settableFlags().map(Flag::name).toList())
                .containsAll(HARMLESS.keySet())
                .containsAll(FileRules.READ)
                .contains(FileRules.SOCKET);
    }

    @Test
    void catalog_newMinor_needsItsControllersAndApiVersions() {
        assertThat(ReleaseCatalog.bundled().minors())
                .as("add the controllers of the new minor version to Controllers, and its API versions to ApiVersions")
                .isSubsetOf("1.34", "1.35", "1.36", "1.37");
    }
}
