package io.hcp.e2e.load;

/** An HTTP request to an API server, with a JSON body or an empty one. */
record Request(String method, String path, String body) {
    static Request get(String path) {
        return new Request("GET", path, "");
    }
}
