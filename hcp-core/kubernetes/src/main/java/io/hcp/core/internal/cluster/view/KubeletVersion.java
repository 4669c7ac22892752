package io.hcp.core.internal.cluster.view;

import io.hcp.core.internal.cluster.form.Models;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the kubelet's version from a Node of a tenant. */
public final class KubeletVersion {
    private static final Pattern MINOR = Pattern.compile("v1\\.(\\d{1,3})\\b.*");

    private KubeletVersion() {}

    public static String of(Map<?, ?> node) {
        return Models.text(node, "status", "nodeInfo", "kubeletVersion");
    }

    /** Returns false if the node reports no version. */
    public static boolean isBefore(Map<?, ?> node, int minor) {
        Matcher found = MINOR.matcher(of(node));
        return found.matches() && Integer.parseInt(found.group(1)) < minor;
    }
}
