package io.hcp.core.internal.spec.value;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the versions of a shared etcd. */
public final class EtcdVersions {
    /** The pattern of a version in a spec. */
    public static final String FORMAT = "3\\.[0-9]{1,3}\\.[0-9]{1,3}";

    /** The oldest releases that {@link #isSafe} accepts, for messages. */
    public static final String SAFE = "3.5.33, 3.6.14, 3.7.1";

    /**
     * Maps each etcd 3.x minor version to its first patch release without known authorization bypasses. These releases
     * fix CVE-2026-33343, CVE-2026-33413 and GHSA-xg4h-6gfc-h4m8. Earlier minor versions lack some of the fixes, and
     * later minor versions have them all.
     */
    private static final Map<Integer, Integer> FIRST_SAFE = Map.of(5, 33, 6, 14, 7, 1);

    private static final int EARLIEST_MINOR = 5;
    private static final int FIRST_WITH_EQUAL_MEMBERS = 7;
    private static final Pattern VERSION = Pattern.compile("3\\.(\\d{1,9})\\.(\\d{1,9}).*");

    private EtcdVersions() {}

    /** Returns whether this version isolates tenants from each other. */
    public static boolean isSafe(String version) {
        int minor = minor(version);
        return minor >= EARLIEST_MINOR && part(version, 2) >= FIRST_SAFE.getOrDefault(minor, 0);
    }

    /**
     * Returns whether all members apply a transaction alike. Before 3.7, only the member that receives a transaction checks
     * its reads (etcd issue 18667). A tenant that adds a forbidden read to a write makes that member skip the write, while
     * the others apply it. Their revisions then differ, which breaks all tenants.
     */
    public static boolean keepsMembersEqual(String version) {
        return minor(version) >= FIRST_WITH_EQUAL_MEMBERS;
    }

    /** Returns 6 for {@code 3.6.16}, or -1 if the text is no version of etcd 3. */
    public static int minor(String version) {
        return part(version, 1);
    }

    private static int part(String version, int group) {
        Matcher parts = VERSION.matcher(version);
        return parts.matches() ? Integer.parseInt(parts.group(group)) : -1;
    }
}
