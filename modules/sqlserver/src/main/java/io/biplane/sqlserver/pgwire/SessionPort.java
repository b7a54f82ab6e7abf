package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.protocol.CallReply;
import io.biplane.sql.protocol.SessionCall;

/** The session a conversation speaks with; one call at a time. */
public interface SessionPort {
    /** Carries out a call. Never fails: what goes wrong is in the result. */
    Promise<CallReply> call(SessionCall call);
}
