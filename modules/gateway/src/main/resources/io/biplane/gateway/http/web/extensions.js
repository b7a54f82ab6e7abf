// Imports the modules that add panels through slots.js.
import './rewind.js';
import './lesson.js';
