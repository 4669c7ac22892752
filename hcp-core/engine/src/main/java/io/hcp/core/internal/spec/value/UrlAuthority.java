package io.hcp.core.internal.spec.value;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of an HTTPS URL. {@link URI#getHost} returns null for some names that Go accepts, such as a name
 * whose last label starts with a digit.
 *
 * @param host a DNS name, or an IP address without brackets
 */
public record UrlAuthority(String host, int port) {
    private static final Pattern WITH_PORT = Pattern.compile("(.*):(\\d{1,5})");
    private static final int HTTPS = 443;

    public static UrlAuthority of(URI url) {
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        Matcher parts = WITH_PORT.matcher(authority);
        boolean hasPort = parts.matches();
        return new UrlAuthority(
                (hasPort ? parts.group(1) : authority).replaceAll("[\\[\\]]", ""),
                hasPort ? Integer.parseInt(parts.group(2)) : HTTPS);
    }
}
