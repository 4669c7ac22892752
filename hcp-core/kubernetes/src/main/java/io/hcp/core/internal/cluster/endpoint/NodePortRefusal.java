package io.hcp.core.internal.cluster.endpoint;

import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.NetworkProfile;
import io.hcp.core.internal.cluster.state.Finding;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the under cluster's rejection of a node port into an error about the spec. The port cannot be validated
 * earlier: only the API server knows the allowed ports, and a dry run does not check them. No I/O.
 */
final class NodePortRefusal {
    /** For example {@code spec.ports[0].nodePort: Invalid value: 6443: provided port is already allocated}. */
    private static final Pattern REFUSED =
            Pattern.compile("spec\\.ports\\[\\d+]\\.nodePort: Invalid value: (\\d+): ([^\"\\n]*\\w)");

    private NodePortRefusal() {}

    /**
     * Returns an error that names the spec field to change, or {@code refusal} itself if it is not about a node port.
     *
     * @param api how the API servers are exposed; empty if the Service is only for Konnectivity
     */
    static HcpException explained(HcpException refusal, Optional<NetworkProfile> api) {
        Matcher refused = REFUSED.matcher(Finding.of(refusal).problem());
        if (!refused.find()) {
            return refusal;
        }
        String port = refused.group(1);
        String path = "spec.networkProfile.port";
        String remedy = "use another port";
        Optional<String> ofApi =
                api.flatMap(network -> network.nodePort().or(network::port)).map(Object::toString);
        if (api.isEmpty() || !ofApi.equals(Optional.of(port))) {
            path = "spec.addons.konnectivity.port";
        } else if (api.get().nodePort().isPresent()) {
            path = "spec.networkProfile.nodePort";
        } else if (api.get().sharesAddress()) {
            remedy = "at a shared address this is also the node port: use another one, or leave it out";
        } else {
            remedy =
                    "without networkProfile.nodePort this is also the node port. If your own load balancer is in front of"
                            + " the nodes, keep port for clients and set nodePort; otherwise use another port, or leave it out";
        }
        String answer = "the under cluster answered: " + refused.group(2) + "; ";
        HcpException explained = new InvalidSpecException(Problem.of("NodePortRefused", path, port, answer + remedy));
        explained.addSuppressed(refusal);
        return explained;
    }
}
