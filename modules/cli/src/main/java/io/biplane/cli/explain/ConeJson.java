package io.biplane.cli.explain;

import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;

import java.util.List;
import java.util.Optional;

/** A picture of space and time for programs. */
record ConeJson(
        List<String> lanes,
        List<String> leftOut,
        List<Mark> marks,
        List<Message> messages,
        String title) {
    record Message(
            int alike,
            Optional<String> lostBy,
            Optional<Long> arrivesAtNanos,
            int cause,
            String causeText,
            String from,
            int number,
            long sentAtNanos,
            String text,
            String to) {}

    static ConeJson of(SpaceTime picture) {
        List<Message> messages =
                picture.arrows().stream().map(ConeJson::message).toList();
        return new ConeJson(
                picture.lanes(), picture.leftOut(), picture.marks(), messages, picture.title());
    }

    private static Message message(Arrow arrow) {
        var way = arrow.way();
        return new Message(
                arrow.alike(),
                Optional.of(way.lostBy()).filter(_ -> way.isLost()),
                Optional.of(way.arrivesAtNanos()).filter(_ -> !way.isLost()),
                arrow.cause().arrow(),
                arrow.cause().words(),
                way.from(),
                arrow.number(),
                way.sentAtNanos(),
                arrow.text(),
                way.to());
    }
}
