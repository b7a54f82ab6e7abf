package io.biplane.testbed.border;

import io.biplane.sqlserver.port.PortProtocol;

import org.jspecify.annotations.NullMarked;

/** Keeps one direction's window right while a tap holds back bytes, or changes their number. */
@NullMarked
final class WindowCredit {
    /** The bytes that the sender is owed beyond those that the receiver will report; or fewer. */
    private int surplus;

    /** Notes what a tap took and passed on. Returns how many bytes to report to the sender now. */
    int passed(int inCount, int outCount) {
        surplus += inCount - outCount;
        return surplus < PortProtocol.WINDOW_BYTES / 8 ? 0 : reported(0);
    }

    /** Turns the receiver's count into the sender's. */
    int reported(int count) {
        int due = Math.max(0, surplus + count);
        surplus += count - due;
        return due;
    }
}
