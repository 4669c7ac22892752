package io.hcp.core.internal.blueprint;

/**
 * A Kubernetes object to write to, or delete from, the tenant cluster.
 *
 * @param collection the REST path of the object's collection
 * @param json the object; empty to delete it
 * @param existing what to do if the object already exists
 */
public record TenantObject(String collection, String name, String json, Existing existing) {
    /** What to do if the object already exists. */
    public enum Existing {
        /** Leave the object unchanged. */
        KEEP,
        /** Update the object. */
        UPDATE,
        /** Update the object, unless another client has changed the same fields. */
        UPDATE_UNLESS_EDITED
    }

    /** Creates an object that is updated if it already exists. */
    public TenantObject(String collection, String name, String json) {
        this(collection, name, json, Existing.UPDATE);
    }

    static TenantObject first(String collection, String name, String json) {
        return new TenantObject(collection, name, json, Existing.KEEP);
    }

    /**
     * Returns an instance that requests the deletion of the named object, if that object exists.
     *
     * @param collection the REST path of the object's collection
     */
    public static TenantObject gone(String collection, String name) {
        return new TenantObject(collection, name, "");
    }

    /** Returns whether the object is to be deleted. */
    public boolean isGone() {
        return json.isEmpty();
    }

    /** Returns whether an existing object is left unchanged. */
    public boolean keep() {
        return existing == Existing.KEEP;
    }

    /** Returns the REST path of the object. */
    public String path() {
        return collection + "/" + name;
    }

    /** Returns a copy that is only created, never updated. */
    public TenantObject asFirst() {
        return new TenantObject(collection, name, json, Existing.KEEP);
    }

    /** Returns a copy that overwrites an existing object. */
    public TenantObject asRepaired() {
        return new TenantObject(collection, name, json);
    }

    /** Returns a copy that does not overwrite changes by other clients. */
    public TenantObject unlessEdited() {
        return new TenantObject(collection, name, json, Existing.UPDATE_UNLESS_EDITED);
    }
}
