package io.hcp.datastore.s3;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.net.EnvironmentProxy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.auth.SystemDefaultCredentialsProvider;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Builds an {@link S3Bucket}. Unset values come from the AWS SDK's defaults: environment variables, profiles and IAM
 * roles. {@link EnvironmentProxy} chooses the HTTP proxy. Not thread-safe.
 */
public final class S3BucketBuilder {
    private static final int ATTEMPTS = 4;

    /**
     * The total time limit of one request attempt, as a multiple of the configured timeout. The limit applies even
     * while data is flowing. It is needed because the connect and read timeouts do not end a stalled upload.
     */
    private static final int TIMEOUTS_PER_REQUEST = 5;

    private final S3Location location;
    private final EnvironmentProxy proxy;
    private Optional<URI> endpoint = Optional.empty();
    private Optional<String> region = Optional.empty();
    private Optional<AwsCredentialsProvider> credentials = Optional.empty();
    private Optional<String> trustBundle = Optional.empty();
    private Optional<Duration> lock = Optional.empty();
    private Duration timeout = Duration.ofSeconds(30);
    private boolean virtualHosted;

    S3BucketBuilder(S3Location location, EnvironmentProxy proxy) {
        this.proxy = proxy;
        this.location = location;
    }

    /**
     * Sets the endpoint of an S3-compatible object store other than AWS, and enables path-style access.
     *
     * @param url for example {@code https://objects.example.com}
     */
    @CanIgnoreReturnValue
    public S3BucketBuilder endpoint(String url) {
        if (!url.matches("https?://([-a-zA-Z0-9.]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?(/[-\\w./]*)?")) {
            throw new InvalidSpecException(Problem.of(
                    "EndpointInvalid",
                    "endpoint",
                    url.replaceAll("//.*@", "//...@"),
                    "use a URL, for example https://objects.example.com"));
        }
        endpoint = Optional.of(URI.create(url));
        return this;
    }

    /**
     * Puts the bucket's name into the host name of the {@link #endpoint}, instead of into the path. Some object stores,
     * such as Alibaba OSS and Tencent COS, refuse the path style.
     */
    @CanIgnoreReturnValue
    public S3BucketBuilder virtualHostedStyle() {
        virtualHosted = true;
        return this;
    }

    /**
     * Sets the region. The default is the value of {@code AWS_REGION}. If that variable is not set and an
     * {@link #endpoint} is configured, the default is {@code us-east-1}.
     */
    @CanIgnoreReturnValue
    public S3BucketBuilder region(String name) {
        region = Optional.of(name);
        return this;
    }

    /** Sets static credentials. */
    @CanIgnoreReturnValue
    public S3BucketBuilder credentials(String accessKeyId, String secretAccessKey) {
        return credentials(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKeyId, secretAccessKey)));
    }

    /** Sets the credentials provider, which is called for each request. */
    @CanIgnoreReturnValue
    public S3BucketBuilder credentials(AwsCredentialsProvider provider) {
        credentials = Optional.of(provider);
        return this;
    }

    /**
     * Sets the CAs to trust instead of the JVM's trust store, for an object store with a private CA.
     *
     * @param authorities the CA certificates, as PEM
     */
    @CanIgnoreReturnValue
    public S3BucketBuilder trust(String authorities) {
        trustBundle = Optional.of(authorities);
        return this;
    }

    /**
     * Locks each new object in compliance mode, so that no user can delete it for the given time. The bucket must have
     * S3 Object Lock enabled. By default, the bucket's default retention applies.
     */
    @CanIgnoreReturnValue
    public S3BucketBuilder lockFor(Duration time) {
        lock = Optional.of(positive("lockFor", time));
        return this;
    }

    /** Sets the connect and read timeout, after which a request is retried. The default is 30 seconds. */
    @CanIgnoreReturnValue
    public S3BucketBuilder timeout(Duration time) {
        timeout = positive("timeout", time);
        return this;
    }

    private static Duration positive(String field, Duration time) {
        if (time.toMillis() < 1) {
            throw new InvalidSpecException(Problem.of("DurationInvalid", field, time, "use a positive duration"));
        }
        return time;
    }

    /** Builds the bucket client without sending a request. The caller must close it. */
    public S3Bucket build() {
        S3ClientBuilder client = S3Client.builder()
                .httpClientBuilder(http())
                .overrideConfiguration(
                        settings -> settings.apiCallAttemptTimeout(timeout.multipliedBy(TIMEOUTS_PER_REQUEST))
                                .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                        .maxAttempts(ATTEMPTS)
                                        .build()))
                // Many object stores reject the SDK's default checksums and chunked encoding.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(endpoint.isPresent() && !virtualHosted));
        endpoint.ifPresent(client::endpointOverride);
        credentials.ifPresent(client::credentialsProvider);
        region.or(SdkSystemSetting.AWS_REGION::getStringValue)
                .map(Region::of)
                .or(() -> endpoint.map(any -> Region.US_EAST_1))
                .ifPresent(client::region);
        try {
            return new S3Bucket(client.build(), location, lock);
        } catch (SdkClientException e) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "cannot create an S3 client for " + location + ": " + e.getMessage(),
                    "set the region, for example by AWS_REGION",
                    e);
        }
    }

    /** The SDK's own proxy settings read the variables for http, even for an https endpoint. */
    private Apache5HttpClient.Builder http() {
        Apache5HttpClient.Builder http = Apache5HttpClient.builder()
                .connectionTimeout(timeout)
                .socketTimeout(timeout)
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariableValues(false)
                        .build())
                .httpRoutePlanner(new SystemDefaultRoutePlanner(proxy))
                .credentialsProvider((scope, context) -> proxy.login(scope.getHost(), scope.getPort())
                        .<Credentials>map(
                                login -> new UsernamePasswordCredentials(login.getUserName(), login.getPassword()))
                        .orElseGet(() -> new SystemDefaultCredentialsProvider().getCredentials(scope, context)));
        trustBundle
                .map(S3BucketBuilder::trustManagers)
                .ifPresent(managers -> http.tlsTrustManagersProvider(() -> managers));
        return http;
    }

    private static TrustManager[] trustManagers(String pem) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))) {
                trusted.setCertificateEntry("authority-" + trusted.size(), authority);
            }
            if (trusted.size() == 0) {
                throw new CertificateException("the trust bundle contains no certificate");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "the CA certificates of the object store cannot be read",
                    "provide the certificates in PEM format",
                    e);
        }
    }
}
