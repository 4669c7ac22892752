package io.hcp.api;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** A handle on a datastore that tenants share. Thread-safe; holds no resource of its own. */
public interface SharedDataStore {
    /** {@return the description that is stored} */
    DataStore spec();

    /**
     * Connects to the datastore, and looks whether it can be used and who uses it.
     *
     * @return how it is now, also if it cannot be reached
     */
    DataStoreStatus status();

    /**
     * Connects to the datastore, and looks for what does not stop tenants now but needs attention: a dead archive, an outdated
     * version, few connections left.
     *
     * @return conditions, each of which is true if all is well; those of a PostgreSQL server are missing while it cannot be reached
     */
    default List<Condition> conditions() {
        return List.of();
    }

    /**
     * Measures what each tenant has stored. Reads everything once, page by page: of a large datastore that takes a while.
     *
     * @return by tenant id; also of tenants that were put aside, and of those that others keep there
     * @throws HcpException with the kind of what is in the way, {@code IO} for example
     */
    List<DataStoreShare> usage();

    /**
     * Gives back to the members' file systems what the datastore has forgotten, and has it take writes again if it had used up
     * its quota: then it forgets all history first, and clients of the tenants may have to list anew. One member after the
     * other is busy with that alone, for some seconds per GiB; the others serve meanwhile. If too much is really stored, the
     * next writes are refused again: delete something first.
     *
     * @return how many bytes all members together take less
     * @throws HcpException with kind {@code BLOCKED} or {@code IO}, before anything is done, if a member is away, damaged, or has no
     *     endpoint in the description
     */
    long defragment();

    /**
     * Copies the whole datastore, with its users and roles, while it serves. What was written before the call is in it. For all
     * tenants at once, and for the day on which all members are lost; {@link ControlPlane#snapshot} is for one of them.
     *
     * @param target gets the copy, encrypted; closed at the end. What is there after a failure cannot be read
     * @param recipient the age recipient to encrypt for, beginning with {@code age1}: no secret
     * @return what was copied
     * @throws HcpException with the kind of what is in the way, {@code IO} for example
     * @throws IOException if the target does not take it
     */
    DataStoreSnapshot snapshot(OutputStream target, String recipient) throws IOException;
}
