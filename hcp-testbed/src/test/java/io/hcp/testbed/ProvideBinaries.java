package io.hcp.testbed;

import io.hcp.core.internal.component.Program;
import java.util.stream.Stream;

/**
 * Downloads or builds the Go binaries of the integration tests before Maven starts those tests. A Go build occupies all
 * processors for minutes, and the tests that ran beside it could exceed the library's request timeouts.
 */
public final class ProvideBinaries {
    private ProvideBinaries() {}

    public static void main(String[] arguments) {
        Programs.provide(Stream.of(
                        "etcd",
                        "etcdutl",
                        "kine",
                        "kube-apiserver",
                        "kube-controller-manager",
                        "kube-scheduler",
                        "kubectl",
                        "versitygw")
                .map(name -> new Program(name, Programs.version(name)))
                .toList());
    }
}
