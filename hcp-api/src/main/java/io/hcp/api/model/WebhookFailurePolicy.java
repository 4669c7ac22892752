package io.hcp.api.model;

/** What the API server does with a request if an {@link AuthorizationWebhook} fails or does not answer. */
public enum WebhookFailurePolicy {
    /** The next authorizer decides. */
    NO_OPINION("NoOpinion"),
    /** The request is denied. */
    DENY("Deny");

    private final String text;

    WebhookFailurePolicy(String text) {
        this.text = text;
    }

    /** Returns the name used in manifests, for example {@code NoOpinion}. */
    @Override
    public String toString() {
        return text;
    }
}
