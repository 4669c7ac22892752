package io.hcp.pki;

import io.hcp.api.model.KeyAlgorithm;
import io.hcp.pki.internal.Pem;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Computes the steps of a rotation of CAs and the service-account key in memory. The caller must write all
 * resulting files atomically. Immutable and thread-safe.
 *
 * @param pki the CAs and keys; leaf certificates are dropped from the results
 */
public record KeyGenerations(TenantPki pki) {
    /** Matches the paths that {@link #texts} returns. */
    public static final Pattern PATHS =
            Pattern.compile("(?:ca|front-proxy-ca|etcd/ca|sa)(?:\\.stages|-\\d+\\.(?:crt|key|pub|cross\\.crt))");

    /** How many recent generations are kept, so that servers can be tested to reject the withdrawn ones. */
    private static final int KEPT = 6;

    /** A step of a rotation that changes which generations (versions) of a CA or key sign and are trusted. */
    public enum Change {
        /** Switches signing to the newest generation of the CA or key that is still trusted. */
        PROMOTE_NEWEST,
        /** Switches signing to the oldest generation of the CA or key that is still trusted. */
        PROMOTE_OLDEST,
        /** Stops trusting all generations of the CA or key except the generation that signs. */
        WITHDRAW_OTHERS;

        private <T> Generations<T> of(Generations<T> all) {
            List<Generation<T>> accepted = all.accepted();
            return switch (this) {
                case PROMOTE_NEWEST -> all.promoting(accepted.getLast().number());
                case PROMOTE_OLDEST -> all.promoting(accepted.get(0).number());
                case WITHDRAW_OTHERS ->
                    Generations.of(all.all().stream()
                            .map(one -> one.stage() == Stage.TRUSTED ? one.in(Stage.WITHDRAWN) : one)
                            .toList());
            };
        }
    }

    /** Returns a copy with a new generation of the CA, which is trusted but does not sign yet. */
    public KeyGenerations addAuthority(Authority authority, PkiPolicy policy, Clock clock) {
        Generations<CertificateAuthority> before = pki.generations(authority);
        String name = authority.commonName(before.nextNumber());
        return new KeyGenerations(
                pki.with(authority, before.adding(before.signing().value().next(name, policy, clock))));
    }

    /**
     * Returns a copy in which the newest generation of the CA signs at once, if the signing generation has expired. The
     * expired generation is withdrawn: no client accepts it any more, so an overlap would help nobody.
     */
    public KeyGenerations withoutExpiredSigner(Authority authority, Clock clock) {
        Generations<CertificateAuthority> all = pki.generations(authority);
        Generation<CertificateAuthority> signer = all.signing();
        return clock.instant()
                        .isBefore(signer.value().certificate().getNotAfter().toInstant())
                ? this
                : new KeyGenerations(
                        pki.with(authority, Change.PROMOTE_NEWEST.of(all).withdrawing(signer.number())));
    }

    /** Returns a copy without old withdrawn generations, so that the stored files do not grow with each rotation. */
    public KeyGenerations withoutOldGenerations() {
        TenantPki changed = pki.with(pki.serviceAccountKeys().keeping(KEPT));
        for (Authority authority : pki.own()) {
            changed = changed.with(authority, pki.generations(authority).keeping(KEPT));
        }
        return new KeyGenerations(changed);
    }

    /** Returns a copy with a new service-account key, which is trusted but does not sign yet. */
    public KeyGenerations addServiceAccountKey(KeyAlgorithm algorithm) {
        return new KeyGenerations(pki.with(pki.serviceAccountKeys().adding(ServiceAccountKey.create(algorithm))));
    }

    /**
     * Returns a copy in which {@code change} is applied to all CAs and to the service-account key. A CA or key that is
     * not being rotated stays the same.
     */
    public KeyGenerations change(Change change) {
        TenantPki changed = pki.with(change.of(pki.serviceAccountKeys()));
        for (Authority authority : pki.own()) {
            changed = changed.with(authority, change.of(pki.generations(authority)));
        }
        return new KeyGenerations(changed);
    }

    /**
     * Returns a PKI for testing whether a server accepts one particular generation of a CA. In the result, that
     * generation issues certificates without a cross-signed chain, and all other generations are trusted.
     *
     * @param number the generation that signs in the result; may be a generation that is no longer trusted
     */
    public TenantPki signingAlone(Authority authority, int number) {
        return pki.with(
                authority,
                Generations.of(pki.generations(authority).all().stream()
                        .map(one -> one.number() == number
                                ? new Generation<>(
                                        number,
                                        Stage.SIGNING,
                                        CertificateAuthority.of(one.value().credential()))
                                : one.in(Stage.TRUSTED))
                        .toList()));
    }

    /**
     * Returns the files that rotations have added, as contents by path: the later generations of CAs and keys, and the
     * files that list their stages. {@link PkiContent} needs these files in addition to those of the original CAs and
     * keys. The result includes private keys.
     */
    public SortedMap<String, String> texts() {
        SortedMap<String, String> texts = new TreeMap<>();
        for (Authority authority : pki.own()) {
            Generations<CertificateAuthority> all = pki.generations(authority);
            addStages(texts, authority.path(), all);
            all.all().stream().skip(1).forEach(one -> {
                String path = authority.path(one.number());
                texts.put(PkiPaths.certificate(path), one.value().credential().certificatePem());
                texts.put(PkiPaths.key(path), one.value().credential().keyPem());
                texts.put(
                        PkiPaths.cross(path),
                        one.stage() == Stage.WITHDRAWN
                                ? "\n"
                                : Pem.encode(one.value().cross()) + "\n");
            });
        }
        List<Generation<ServiceAccountKey>> keys = pki.serviceAccountKeys().all();
        addStages(texts, PkiPaths.SERVICE_ACCOUNT, pki.serviceAccountKeys());
        if (keys.size() > 1) {
            keys.forEach(key -> texts.put(
                    PkiPaths.serviceAccountPublicKey(key.number()), key.value().publicKeyPem()));
            keys.stream()
                    .skip(1)
                    .forEach(key -> texts.put(
                            PkiPaths.serviceAccountKey(key.number()),
                            key.value().privateKeyPem()));
        }
        return texts;
    }

    private static void addStages(Map<String, String> texts, String root, Generations<?> all) {
        if (all.all().size() > 1) {
            texts.put(PkiPaths.stages(root), new StageFile.Content(all.stages(), false).text());
        }
    }
}
