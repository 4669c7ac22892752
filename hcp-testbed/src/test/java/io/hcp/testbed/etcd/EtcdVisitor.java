package io.hcp.testbed.etcd;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.pki.DataStoreAuthority;
import io.hcp.pki.ProvidedAuthority;
import io.hcp.pki.TlsContexts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A raw gRPC and HTTP client of etcd with a client certificate, independent of the library's client. */
final class EtcdVisitor implements AutoCloseable {
    private static final int LIMIT_SECONDS = 5;
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final URI endpoint;
    private final ManagedChannel channel;
    private final HttpClient http;
    private final Metadata headers;

    private EtcdVisitor(URI endpoint, ManagedChannel channel, HttpClient http, Metadata headers) {
        this.endpoint = endpoint;
        this.channel = channel;
        this.http = http;
        this.headers = headers;
    }

    /**
     * Creates a client.
     *
     * @param trusted the CA of the server certificate
     * @param signer the CA that signs the client certificate
     * @param user the common name of the client certificate
     */
    static EtcdVisitor of(URI endpoint, CertificateAuthority trusted, CertificateAuthority signer, String user) {
        return of(
                endpoint,
                trusted,
                signer.issue(CertificateTemplate.client(user, Duration.ofHours(1)), Clock.systemUTC()));
    }

    /** Creates a client with the certificate that a tenant's API server gets. */
    static EtcdVisitor tenant(
            URI endpoint, CertificateAuthority trusted, CertificateAuthority tenants, String tenantId) {
        ProvidedAuthority signer = ProvidedAuthority.parse(
                "the signer",
                tenants.credential().certificatePem(),
                tenants.credential().keyPem(),
                Clock.systemUTC());
        return of(
                endpoint,
                trusted,
                DataStoreAuthority.lend(signer, tenantId).issue(Duration.ofHours(1), Clock.systemUTC()));
    }

    private static EtcdVisitor of(URI endpoint, CertificateAuthority trusted, Credential client) {
        String key = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(client.key().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        try {
            ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                            endpoint.getHost(),
                            endpoint.getPort(),
                            TlsChannelCredentials.newBuilder()
                                    .trustManager(stream(trusted.credential().certificatePem()))
                                    .keyManager(stream(client.certificatePem()), stream(key))
                                    .build())
                    .build();
            HttpClient http = HttpClient.newBuilder()
                    .sslContext(TlsContexts.client(trusted.certificate(), client))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();
            return new EtcdVisitor(endpoint, channel, http, new Metadata());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns this client with a token, such as a password login returns. */
    EtcdVisitor withToken(String token) {
        Metadata with = new Metadata();
        with.put(TOKEN, token);
        return new EtcdVisitor(endpoint, channel, http, with);
    }

    <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return ClientCalls.blockingUnaryCall(begin(method), request);
    }

    private <Q, A> ClientCall<Q, A> begin(MethodDescriptor<Q, A> method) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers))
                .newCall(method, options);
    }

    /** Returns all messages of a finite server stream. */
    <Q, A> List<A> all(MethodDescriptor<Q, A> method, Q request) {
        List<A> parts = new ArrayList<>();
        ClientCalls.blockingServerStreamingCall(begin(method), request).forEachRemaining(parts::add);
        return parts;
    }

    /** Returns the first message of a streaming response. */
    <Q, A> A first(MethodDescriptor<Q, A> method, Q request) {
        CompletableFuture<A> first = new CompletableFuture<>();
        ClientCall<Q, A> call = begin(method);
        StreamObserver<A> observer = new StreamObserver<>() {
            @Override
            public void onNext(A part) {
                first.complete(part);
            }

            @Override
            public void onError(Throwable problem) {
                first.completeExceptionally(problem);
            }

            @Override
            public void onCompleted() {
                first.completeExceptionally(
                        Status.ABORTED.withDescription("no answer").asRuntimeException());
            }
        };
        try {
            if (method.getType().clientSendsOneMessage()) {
                ClientCalls.asyncServerStreamingCall(call, request, observer);
            } else {
                ClientCalls.asyncBidiStreamingCall(call, observer).onNext(request);
            }
            return first.join();
        } finally {
            call.cancel("seen enough", null);
        }
    }

    /** Sends a GET request, or a POST request if {@code json} is not empty. */
    HttpResponse<String> http(String path, String json) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(endpoint.resolve(path)).timeout(Duration.ofSeconds(LIMIT_SECONDS));
        if (!json.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(json));
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
