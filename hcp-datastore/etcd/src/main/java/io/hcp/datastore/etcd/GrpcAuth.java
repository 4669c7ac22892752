package io.hcp.datastore.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthEnableResponse;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.grpc.MethodDescriptor;
import io.hcp.api.etcd.EtcdAuth;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Permission;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A client for etcd's Auth service. */
record GrpcAuth(Calls calls) implements EtcdAuth {
    /**
     * Describes etcd's AuthStatus call, which jetcd's generated stubs lack. The descriptor reuses the message types of
     * AuthEnable, so the result must be read from the response's unknown protobuf fields.
     */
    private static final MethodDescriptor<AuthEnableRequest, AuthEnableResponse> STATUS =
            AuthGrpc.getAuthEnableMethod().toBuilder()
                    .setFullMethodName(AuthGrpc.SERVICE_NAME + "/AuthStatus")
                    .setSchemaDescriptor(null)
                    .build();

    private static final int STATUS_ENABLED = 2;

    /**
     * The protobuf encoding of {@code options {no_password: true}}, a field that jetcd's generated stubs lack. Without
     * this option, a new etcd user would have an empty password, and anyone could log in as that user.
     */
    private static final UnknownFieldSet NO_PASSWORD = UnknownFieldSet.newBuilder()
            .addField(
                    3,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFrom(new byte[] {8, 1}))
                            .build())
            .build();

    private static final String NO_USER = "user name not found";
    private static final String NO_ROLE = "role name not found";

    @Override
    public boolean isEnabled() {
        return calls.any(STATUS, AuthEnableRequest.getDefaultInstance())
                .getUnknownFields()
                .getField(STATUS_ENABLED)
                .getVarintList()
                .contains(1L);
    }

    @Override
    public void enable() {
        calls.any(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    @Override
    public Set<String> users() {
        return Set.copyOf(calls.any(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                .getUsersList());
    }

    @Override
    public Optional<Set<String>> rolesOf(String user) {
        AuthUserGetRequest request =
                AuthUserGetRequest.newBuilder().setName(user).build();
        Optional<Set<String>> roles = calls.anyUnless(AuthGrpc.getUserGetMethod(), request, NO_USER)
                .map(found -> Set.copyOf(found.getRolesList()));
        requireOwnUser(roles);
        return roles;
    }

    /**
     * Throws if this client's own etcd user does not exist. etcd returns "user name not found" both for an unknown
     * target user and for an unknown caller, so an empty {@code answer} is ambiguous.
     */
    private void requireOwnUser(Optional<?> answer) {
        if (answer.isEmpty()) {
            var _ = users();
        }
    }

    @Override
    public void addUser(String user) {
        AuthUserAddRequest request = AuthUserAddRequest.newBuilder()
                .setName(user)
                .setUnknownFields(NO_PASSWORD)
                .build();
        var _ = calls.anyUnless(AuthGrpc.getUserAddMethod(), request, "user name already exists");
    }

    @Override
    public void deleteUser(String user) {
        AuthUserDeleteRequest request =
                AuthUserDeleteRequest.newBuilder().setName(user).build();
        requireOwnUser(calls.anyUnless(AuthGrpc.getUserDeleteMethod(), request, NO_USER));
    }

    @Override
    public void grantRole(String user, String role) {
        calls.any(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
    }

    @Override
    public void revokeRole(String user, String role) {
        AuthUserRevokeRoleRequest request = AuthUserRevokeRoleRequest.newBuilder()
                .setName(user)
                .setRole(role)
                .build();
        var _ = calls.anyUnless(AuthGrpc.getUserRevokeRoleMethod(), request, "role is not granted to the user");
    }

    @Override
    public Set<String> roles() {
        return Set.copyOf(calls.any(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance())
                .getRolesList());
    }

    @Override
    public Optional<Set<Permission>> permissionsOf(String role) {
        AuthRoleGetRequest request =
                AuthRoleGetRequest.newBuilder().setRole(role).build();
        return calls.anyUnless(AuthGrpc.getRoleGetMethod(), request, NO_ROLE)
                .map(AuthRoleGetResponse::getPermList)
                .map(found -> found.stream().map(Messages::permission).collect(Collectors.toUnmodifiableSet()));
    }

    @Override
    public void addRole(String role) {
        AuthRoleAddRequest request =
                AuthRoleAddRequest.newBuilder().setName(role).build();
        var _ = calls.anyUnless(AuthGrpc.getRoleAddMethod(), request, "role name already exists");
    }

    @Override
    public void deleteRole(String role) {
        AuthRoleDeleteRequest request =
                AuthRoleDeleteRequest.newBuilder().setRole(role).build();
        var _ = calls.anyUnless(AuthGrpc.getRoleDeleteMethod(), request, NO_ROLE);
    }

    @Override
    public void grant(String role, Permission permission) {
        if (permission.range().isSingleKey()) {
            throw new IllegalArgumentException(
                    "a permission must cover a key range, not a single key: " + permission.range());
        }
        calls.any(
                AuthGrpc.getRoleGrantPermissionMethod(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(Messages.permission(permission))
                        .build());
    }

    @Override
    public void revoke(String role, KeyRange range) {
        AuthRoleRevokePermissionRequest.Builder request = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role)
                .setKey(Messages.bytes(range.from()))
                .setRangeEnd(Messages.end(range));
        revoke(request.build());
        if (range.isSingleKey()) {
            // etcd stores a single-key permission with or without a range end, so revoke both forms.
            revoke(request.clearRangeEnd().build());
        }
    }

    private void revoke(AuthRoleRevokePermissionRequest request) {
        var _ = calls.anyUnless(
                AuthGrpc.getRoleRevokePermissionMethod(), request, "permission is not granted to the role");
    }
}
