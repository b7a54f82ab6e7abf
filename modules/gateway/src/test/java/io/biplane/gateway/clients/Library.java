package io.biplane.gateway.clients;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The entities that Hibernate maps. */
final class Library {
    private Library() {}

    enum Genre {
        NOVEL,
        ESSAY
    }

    @Entity(name = "Author")
    static class Author {
        @Id
        @GeneratedValue(strategy = GenerationType.SEQUENCE)
        Long id;

        @Version
        int version;

        @Column(nullable = false, unique = true)
        String name;

        @OneToMany(mappedBy = "author", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Book> books = new ArrayList<>();

        void write(String title, Genre genre) {
            Book book = new Book();
            book.author = this;
            book.title = title;
            book.genre = genre;
            books.add(book);
        }
    }

    @Entity(name = "Book")
    static class Book {
        static final Instant PUBLISHED = Instant.parse("2024-02-29T12:00:00.123456Z");

        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @ManyToOne(optional = false)
        Author author;

        String title;

        @Enumerated(EnumType.STRING)
        Genre genre;

        Instant published = PUBLISHED;
        BigDecimal price = new BigDecimal("9.99");
        double rating = 4.5;
        float weight = 0.25f;
        int pages = 100;
        boolean available = true;
    }
}
