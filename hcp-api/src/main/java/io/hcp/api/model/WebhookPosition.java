package io.hcp.api.model;

/** When the API server calls an {@link AuthorizationWebhook}. The Node authorizer always comes first. */
public enum WebhookPosition {
    /** Only for requests that RBAC does not allow, so the webhook can only grant further access. */
    AFTER_RBAC("AfterRBAC"),
    /** Before RBAC, so the webhook can also deny requests that RBAC would allow. */
    BEFORE_RBAC("BeforeRBAC");

    private final String text;

    WebhookPosition(String text) {
        this.text = text;
    }

    /** Returns the name used in manifests, for example {@code AfterRBAC}. */
    @Override
    public String toString() {
        return text;
    }
}
