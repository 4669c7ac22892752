package io.hcp.api.model;

/** How the administrator and the tenants log in to a PostgreSQL server. */
public enum PostgresqlLogin {
    /** By a client certificate whose common name is the role. */
    CERTIFICATE("Certificate"),
    /** By a password, as managed databases require. */
    PASSWORD("Password");

    private final String text;

    PostgresqlLogin(String text) {
        this.text = text;
    }

    /** Returns the name that descriptions have, for example {@code Password}. */
    @Override
    public String toString() {
        return text;
    }
}
