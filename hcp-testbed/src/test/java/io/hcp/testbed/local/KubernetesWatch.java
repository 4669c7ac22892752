package io.hcp.testbed.local;

import io.hcp.testbed.Kubectl;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What clients do with revisions: they list, and watch from there. */
public final class KubernetesWatch {
    private static final Pattern REVISION = Pattern.compile("\"resourceVersion\":\"(\\d+)\"");
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps?";

    private KubernetesWatch() {}

    /** The revision that a list tells now. */
    public static long revision(Kubectl kubectl) {
        Matcher found = REVISION.matcher(
                kubectl.run("get", "--raw", CONFIG_MAPS + "limit=1").orThrow());
        if (!found.find()) {
            throw new AssertionError("the list has no revision");
        }
        return Long.parseLong(found.group(1));
    }

    /** What a watch from a revision is answered within a few seconds: events, or why there are none. */
    public static String answer(Kubectl kubectl, long revision) {
        return kubectl.run("get", "--raw", CONFIG_MAPS + "watch=1&timeoutSeconds=3&resourceVersion=" + revision)
                .output();
    }
}
