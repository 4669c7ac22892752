package io.hcp.api.net;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.IpAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the HTTP proxy for a URL by its scheme, from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY} in
 * upper or lower case. The system properties {@code https.proxyHost} and {@code http.proxyHost} take precedence.
 * Loopback addresses are reached directly. Immutable.
 *
 * <p>{@code NO_PROXY} has host names, which include their subdomains, IP addresses, CIDRs, or {@code *}.
 */
public final class EnvironmentProxy extends ProxySelector {
    private static final int DEFAULT_PORT = 80;

    private final Map<String, String> environment;

    /** Creates a selector for these environment variables. */
    public EnvironmentProxy(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /**
     * Returns the proxy for a URL, or a direct connection.
     *
     * @throws InvalidSpecException if the variable for the URL's scheme is malformed
     */
    @Override
    public List<Proxy> select(URI target) {
        ProxySelector ofJvm = ProxySelector.getDefault();
        if (ofJvm != null
                && (System.getProperty(target.getScheme() + ".proxyHost") != null
                        || url(target.getScheme()).isEmpty())) {
            return ofJvm.select(target);
        }
        return List.of(url(target.getScheme())
                .filter(any -> !isDirect(target))
                .map(proxy ->
                        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.getHost(), port(proxy))))
                .orElse(Proxy.NO_PROXY));
    }

    /** Returns the user and password that a variable has for the proxy at this host and port. */
    public Optional<PasswordAuthentication> login(String host, int port) {
        return Stream.of("https", "http")
                .flatMap(scheme -> url(scheme).stream())
                .filter(proxy -> proxy.getHost().equals(host) && port(proxy) == port && proxy.getUserInfo() != null)
                .map(proxy -> proxy.getUserInfo().split(":", 2))
                .map(parts -> new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray()))
                .findFirst();
    }

    private Optional<URI> url(String scheme) {
        String name = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
        return variable(name).map(text -> {
            try {
                URI url = new URI(text.contains("://") ? text : "http://" + text);
                if (url.getHost() != null && url.getScheme().equals("http")) {
                    return url;
                }
                throw invalid(name, text);
            } catch (URISyntaxException e) {
                throw invalid(name, text); // The cause would show the password.
            }
        });
    }

    private static InvalidSpecException invalid(String name, String text) {
        return new InvalidSpecException(Problem.of(
                "ProxyInvalid",
                name,
                text.replaceFirst(".*@", "...@"),
                "use a URL such as http://proxy.example.com:3128"));
    }

    private static int port(URI proxy) {
        return proxy.getPort() < 0 ? DEFAULT_PORT : proxy.getPort();
    }

    private Optional<String> variable(String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(key -> environment.getOrDefault(key, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private boolean isDirect(URI target) {
        String host =
                String.valueOf(target.getHost()).replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
        return host.equals("localhost")
                || (IpAddress.isValid(host) && IpAddress.parse(host).isLoopback())
                || Stream.of(variable("NO_PROXY")
                                .orElse("")
                                .toLowerCase(Locale.ROOT)
                                .split("[,\\s]+"))
                        .anyMatch(entry -> matches(entry, host) || entry.equals(host + ":" + target.getPort()));
    }

    private static boolean matches(String entry, String host) {
        if (entry.contains("/")) {
            try {
                return IpAddress.isValid(host) && Cidr.parse(entry).contains(IpAddress.parse(host));
            } catch (InvalidSpecException e) {
                return false; // Other programs ignore a malformed entry too.
            }
        }
        return entry.equals("*") || ("." + host).endsWith("." + entry.replaceFirst("^\\*?\\.", ""));
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // There is no other proxy to try.
    }
}
