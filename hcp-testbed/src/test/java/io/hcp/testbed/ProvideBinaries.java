package io.hcp.testbed;

import io.hcp.core.internal.component.Program;
import java.util.List;

/**
 * Downloads or builds the Go binaries of the integration tests before Maven starts those tests. A Go build occupies all
 * processors for minutes, and the tests that ran beside it could exceed the library's request timeouts.
 */
public final class ProvideBinaries {
    private static final List<String> NAMES = List.of(
            "etcd",
            "etcdutl",
            "kine",
            "kube-apiserver",
            "kube-controller-manager",
            "kube-scheduler",
            "kubectl",
            "versitygw");

    private ProvideBinaries() {}

    public static void main(String[] arguments) {
        if (System.getProperty("it.test") != null) {
            return; // The selected tests provide the binaries that they need.
        }
        System.out.println("Providing " + String.join(", ", NAMES) + ". The first build takes ten minutes or more.");
        Programs.provide(NAMES.stream()
                .map(name -> new Program(name, Programs.version(name)))
                .toList());
    }
}
