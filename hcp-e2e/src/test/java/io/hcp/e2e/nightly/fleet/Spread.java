package io.hcp.e2e.nightly.fleet;

import java.util.List;
import java.util.stream.IntStream;

/**
 * In which namespaces many tenants are: the first ones in the first, and so on.
 *
 * @param name with which the names of the namespaces begin
 * @param each how many tenants are in one
 */
record Spread(String name, int each) {
    static List<String> tenants(int count) {
        return IntStream.range(0, count).mapToObj(i -> "t" + i).toList();
    }

    String namespace(String tenant) {
        return name + "-" + Integer.parseInt(tenant.substring(1)) / each;
    }

    List<String> namespaces(int tenants) {
        return tenants(tenants).stream().map(this::namespace).distinct().toList();
    }
}
