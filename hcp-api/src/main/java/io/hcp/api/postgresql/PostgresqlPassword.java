package io.hcp.api.postgresql;

/**
 * A role and its password. Immutable and thread-safe; its text form does not show the password.
 *
 * @param role the name of the role
 * @param password its password, or a token that the server accepts as one
 */
public record PostgresqlPassword(String role, String password) {
    @Override
    public String toString() {
        return role;
    }
}
