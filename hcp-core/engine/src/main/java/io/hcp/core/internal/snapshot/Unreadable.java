package io.hcp.core.internal.snapshot;

import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.io.EOFException;
import java.nio.channels.ClosedByInterruptException;
import java.security.GeneralSecurityException;

/** Creates the exceptions for snapshots that cannot be read. */
public final class Unreadable {
    private Unreadable() {}

    /** Returns the exception for a modified or truncated snapshot. A reader cannot always distinguish the two. */
    static HcpException damaged(String name, Exception cause) {
        if (cause instanceof ClosedByInterruptException) {
            return new HcpException(ErrorKind.CANCELLED, "reading " + name + " was interrupted", "retry", cause);
        }
        return new HcpException(
                ErrorKind.SNAPSHOT_UNREADABLE,
                "the snapshot " + name + " is damaged or incomplete: " + reason(cause),
                "use another copy of it, or an earlier snapshot",
                cause);
    }

    private static String reason(Exception cause) {
        if (cause instanceof EOFException) {
            return "it is truncated";
        }
        return cause.getCause() instanceof GeneralSecurityException
                ? "it was modified or truncated"
                : String.valueOf(cause.getMessage());
    }

    /** Returns whether a snapshot could not be read because it is encrypted for another key. */
    public static boolean isLocked(HcpException failure) {
        return failure.getCause() instanceof UnsupportedRecipientStanzaException;
    }

    static HcpException locked(String name, Exception cause) {
        return new HcpException(
                ErrorKind.SNAPSHOT_UNREADABLE,
                "the snapshot " + name + " is not encrypted for this key",
                "use the age identity that matches the snapshot's recipient; if this one does, the snapshot's header is damaged",
                cause);
    }
}
