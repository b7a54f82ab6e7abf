package io.biplane.checker.linear;

import io.biplane.checker.Dice;

/** When all clients of a drawn history time out. */
enum Outages {
    NONE,
    /** Thirty operations in a row of each five hundred. */
    SOME;

    /** Whether the operation with this number times out. */
    boolean hit(int operation) {
        return this == SOME && operation % 500 >= 250 && operation % 500 < 280;
    }

    /** Whether it is lost on its way, as most are that time out then. */
    boolean lose(int operation, Dice dice) {
        return hit(operation) && dice.chance(65);
    }
}
