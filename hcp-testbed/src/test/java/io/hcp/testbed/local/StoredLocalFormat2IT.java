package io.hcp.testbed.local;

class StoredLocalFormat2IT extends StoredLocalTenants {
    StoredLocalFormat2IT() {
        super("format-2");
    }
}
