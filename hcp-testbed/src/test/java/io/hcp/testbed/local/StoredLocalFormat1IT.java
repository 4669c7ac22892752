package io.hcp.testbed.local;

class StoredLocalFormat1IT extends StoredLocalTenants {
    StoredLocalFormat1IT() {
        super("format-1");
    }
}
