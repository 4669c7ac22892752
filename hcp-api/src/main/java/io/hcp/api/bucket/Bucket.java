package io.hcp.api.bucket;

import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.util.List;

/**
 * A folder of an object store. Calls block, and throw {@link io.hcp.api.error.HcpException}: with kind {@code IO} if the store fails or
 * does not answer in time, {@code DISK_FULL} if it has no room, {@code BLOCKED} if it refuses the call. Implementations are thread-safe.
 */
public interface Bucket {
    /**
     * Lists objects.
     *
     * @param prefix what their names begin with
     * @return the names of the complete objects directly in this folder
     */
    List<String> list(String prefix);

    /**
     * Begins to read an object.
     *
     * @param name its name
     * @param offset how many bytes to skip
     * @return the rest of it; closing the stream early does not read on
     * @throws io.hcp.api.error.HcpException with kind {@code NOT_FOUND} if there is none
     */
    InputStream read(String name, long offset);

    /**
     * Stores an object, which is listed only once it is complete. A name always stands for the same content, so an upload that was
     * interrupted can be continued.
     *
     * @param name its name
     * @param content what it has, which the caller closes
     */
    void upload(String name, SeekableByteChannel content);

    /**
     * Stores an empty object.
     *
     * @param name its name
     */
    void mark(String name);

    /**
     * Deletes an object, and what is left of interrupted uploads of it. Does nothing if there is neither.
     *
     * @param name its name
     * @throws io.hcp.api.error.HcpException with kind {@code LOCKED} if an object lock protects it
     */
    void delete(String name);
}
