package io.hcp.e2e.nightly.fleet;

import java.util.List;
import java.util.stream.Stream;

/** Writes and deletes the objects with the fewest requests: no lease, no reads and no deletion order. */
record MinimalFleet(List<ReadyTenant> tenants) implements Fleet {
    @Override
    public void apply() {
        Fleet.each(tenants, tenant -> {
            var _ = tenant.write();
        });
    }

    @Override
    public void settle() {}

    @Override
    public void delete() {
        Fleet.each(tenants, tenant -> {
            PlainRequests api = tenant.api();
            String own = api.delete(ReadyTenant.OWN, tenant.name());
            Stream.concat(tenant.objects().stream().map(ReadyTenant.Part::kind), Stream.of(FleetObjects.CLAIM))
                    .distinct()
                    .forEach(kind -> api.deleteAll(kind, tenant.label()));
            api.release(ReadyTenant.OWN, own);
        });
    }

    @Override
    public void close() {}
}
