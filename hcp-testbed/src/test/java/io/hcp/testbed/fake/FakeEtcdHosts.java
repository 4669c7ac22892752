package io.hcp.testbed.fake;

import io.hcp.api.etcd.EtcdClient;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.contract.EtcdHosts;
import io.hcp.testbed.fake.EtcdVolumes.Start;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Fake hosts for fake etcd members. */
public final class FakeEtcdHosts implements EtcdHosts {
    private final CertificateAuthority authority = ContractEtcd.newAuthority();
    private final EtcdVolumes volumes = new EtcdVolumes(new VirtualTime(), Optional.of(authority.certificate()));

    private static String host(int number) {
        return "etcd-" + number;
    }

    @Override
    public void start(int host, StartFlags flags) {
        Start start = new Start(
                host(host),
                flags.members().stream().map(this::peerUrl).collect(Collectors.toSet()),
                flags.existing(),
                flags.alone());
        var _ = volumes.start(host(host), start);
    }

    @Override
    public boolean serves(int host) {
        return volumes.knowsLeader(host(host));
    }

    @Override
    public void stop(int host) {
        volumes.stop(host(host));
    }

    @Override
    public void loseVolume(int host) {
        volumes.stop(host(host));
        volumes.lose(host(host));
    }

    @Override
    public String peerUrl(int host) {
        return EtcdMembers.peerUrl(host(host));
    }

    @Override
    public EtcdClient connect(int host) {
        FakeEtcd etcd = volumes.at(host(host)).orElseThrow();
        return new ContractEtcd(etcd.connector(), List.of(EtcdVolumes.client(host(host))), authority).as("root");
    }

    @Override
    public void close() {}
}
