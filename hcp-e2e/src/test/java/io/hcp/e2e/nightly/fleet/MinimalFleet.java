package io.hcp.e2e.nightly.fleet;

import java.util.List;
import java.util.stream.Stream;

/** The fewest requests that write and delete the objects: no lock, no look at what is there, and no order of deletion. */
record MinimalFleet(List<ReadyTenant> tenants) implements Fleet {
    @Override
    public void apply() {
        Fleet.each(tenants, tenant -> {
            var unused = tenant.write();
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
