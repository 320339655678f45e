import { Body, Controller, Param, ParseIntPipe, Post } from '@nestjs/common';
// oxlint-disable-next-line typescript/consistent-type-imports -- NestJS injects by this class.
import { BookingsService, type Hours } from './bookings.service.ts';

@Controller('rooms/:room/bookings')
export class BookingsController {
  constructor(private readonly bookings: BookingsService) {}

  @Post()
  book(@Param('room', ParseIntPipe) room: number, @Body() hours: Hours) {
    return this.bookings.book(room, hours);
  }
}
