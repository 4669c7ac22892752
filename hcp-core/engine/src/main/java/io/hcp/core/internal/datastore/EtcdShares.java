package io.hcp.core.internal.datastore;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures what tenants have stored in an etcd that they share, page by page. */
public final class EtcdShares {
    private static final int PAGE = 500;
    private static final Pattern PART = Pattern.compile("/([^/]+)/.*", Pattern.DOTALL);
    private static final Octets END = Octets.of();

    private EtcdShares() {}

    /**
     * What is below one path.
     *
     * @param tenantId the path's only part
     * @param keys how many there are
     * @param bytes how long keys and values are
     */
    public record Share(String tenantId, long keys, long bytes) {}

    /**
     * Reads everything once. What changes meanwhile may or may not be counted.
     *
     * @param keys as somebody who may read everything
     * @return by tenant id; keys that cannot be a tenant's are left out
     */
    public static List<Share> measure(EtcdKeys keys) {
        List<Share> shares = new ArrayList<>();
        KeyRange rest = KeyRange.all();
        List<Octets> next = keys.names(rest, 1);
        while (!next.isEmpty()) {
            Octets first = next.get(0);
            Matcher part = PART.matcher(first.text());
            if (part.matches()) {
                KeyRange below = KeyRange.below("/" + part.group(1) + "/");
                shares.add(measure(keys, part.group(1), below));
                rest = new KeyRange(below.to(), END);
            } else {
                rest = new KeyRange(first.next(), END);
            }
            next = keys.names(rest, 1);
        }
        return shares;
    }

    private static Share measure(EtcdKeys keys, String tenantId, KeyRange below) {
        KeyPage first = keys.read(below, EtcdKeys.LATEST, PAGE);
        LongSummaryStatistics sizes = sizes(first.entries());
        KeyPages pages = new KeyPages(keys, below, first, EtcdKeys.LATEST);
        while (pages.hasNext()) {
            sizes.combine(sizes(pages.next()));
        }
        return new Share(tenantId, sizes.getCount(), sizes.getSum());
    }

    private static LongSummaryStatistics sizes(List<KeyValue> entries) {
        return entries.stream()
                .mapToLong(entry -> entry.key().size() + entry.value().size())
                .summaryStatistics();
    }
}
