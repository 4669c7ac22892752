package io.hcp.core.internal.cluster.fabric.rest;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;

/** Turns an error response of the under cluster's API server into an exception with a remedy. */
public final class RequestProblem {
    private RequestProblem() {}

    /**
     * Returns the exception for an error response.
     *
     * @param problem what failed, including the API server's message
     */
    public static HcpException of(String problem, Reply reply, String namespace) {
        if (reply.isNamespaceEnding()) {
            return blocked(
                    problem,
                    "restore a snapshot of the tenant in another namespace, or apply it there if it has no data");
        }
        return switch (reply.code()) {
            case 409 ->
                new HcpException(ErrorKind.CONFLICT, problem, "check the current state of the object, then retry");
            case 404 -> blocked(problem, "create namespace " + namespace + " if it is missing, and call install()");
            case 401 ->
                blocked(problem, "configure the Kubernetes client with valid credentials for the under cluster");
            case 403 -> reply.isDeniedByRbac() ? blocked(problem, permissionsRemedy(namespace)) : refused(problem);
            case 400 ->
                reply.message().contains("strict decoding error")
                        ? blocked(problem, "upgrade the operator and its CRDs to the version of this library")
                        : refused(problem);
            case 405, 415, 422 -> refused(problem);
            default ->
                new HcpException(ErrorKind.IO, problem, "check that the API server of the under cluster is healthy");
        };
    }

    private static String permissionsRemedy(String namespace) {
        return "grant the user of the Kubernetes client ClusterRole hcp-tenants in namespace " + namespace
                + " and ClusterRole hcp cluster-wide; install() creates both roles. An OperatorClient needs only hcp-client, which the chart calls hcp-operator-client";
    }

    private static HcpException refused(String problem) {
        return blocked(
                problem,
                "depending on the message, correct the value, raise the quota, or exempt this namespace from the policy");
    }

    private static HcpException blocked(String problem, String remedy) {
        return new HcpException(ErrorKind.BLOCKED, problem, remedy);
    }
}
